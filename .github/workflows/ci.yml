# Tests every change, and main once a week. A tag such as v0.13.0 also publishes the packages and the image.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        # On Arm, .ci/run skips and lists the tests that need Kubernetes' own programs.
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 180
    container:
      image: swift:6.3-bookworm
      # The tests expect the processes that they orphan to be reaped.
      options: --init
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: .ci/run

  list-parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: |
          source .ci/parts.sh
          echo "names=$(part_names | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"

  part:
    needs: list-parts
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.list-parts.outputs.names) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: swift:6.3-bookworm
      options: --init
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Try new seeds each week, also without a new commit
        if: github.event_name == 'schedule'
        run: echo "ORRERY_FIRST_SEED=$((GITHUB_RUN_NUMBER * 1000))" >>"$GITHUB_ENV"
      - run: .ci/run --part ${{ matrix.name }}

  # These two jobs run the README's commands as a newcomer would.
  newest-swift:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: swift:6.4
      options: --init
    steps:
      - uses: actions/checkout@v7
      - run: Sources/run lesson tour --check
      - run: Tests/run

  macos:
    runs-on: macos-26
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - run: brew install libyaml ncurses tmux
      - run: Sources/run lesson tour --check
      - run: Tests/run

  package:
    if: github.ref_type == 'tag'
    needs: [test, part]
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 180
    permissions:
      contents: read
      packages: write
    env:
      TAG: ${{ github.ref_name }}-${{ matrix.architecture }}
    steps:
      - uses: actions/checkout@v7
      - name: Run .ci/package in the Containerfile's builder
        run: docker build -f .ci/Containerfile --target packages --output dist .
      - name: Build the image from the same packages, and try it
        run: |
          docker build -f .ci/Containerfile -t orrery .
          .ci/check-tag "$GITHUB_REF_NAME" docker run --rm orrery
          docker run --rm orrery lesson tour --check
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Push the image
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker tag orrery "$image:$TAG"
          docker push "$image:$TAG"
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.architecture }}
          path: dist

  publish:
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
    env:
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: packages-*
          merge-multiple: true
          path: dist
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - name: Give both architectures one name
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,}
          docker buildx imagetools create -t "$image:$TAG" -t "$image:latest" \
            "$image:$TAG-amd64" "$image:$TAG-arm64"
      - name: Make the release
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$TAG" dist/* --repo "$GITHUB_REPOSITORY" --generate-notes
