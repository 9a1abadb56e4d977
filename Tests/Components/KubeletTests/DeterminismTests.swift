import Basics
import ControllerRuntime
import KubeAPI
import Testing

@testable import Kubelet

@Suite struct DeterminismTests {
  private func scenario(seed: UInt64) -> (Lab, UInt64) {
    let lab = Lab(seed: seed)
    lab.run(.seconds(3))
    for n in 0..<5 { lab.add("web-\(n)") }
    lab.run(.seconds(20))
    lab.fault("web-2", .crash(exitCode: 1))
    lab.api.deletePod("web-4", grace: nil, at: lab.time.wall)
    lab.run(.seconds(20))
    var digest = Digest()
    lab.kubelet.digest(into: &digest)
    lab.runtime.digest(into: &digest)
    return (lab, digest.value)
  }

  @Test func theSameSeedGivesTheSameNode() {
    #expect(scenario(seed: 5).1 == scenario(seed: 5).1)
    #expect(scenario(seed: 5).1 != scenario(seed: 6).1)
  }

  @Test func aCopyIsASnapshot() {
    let (lab, value) = scenario(seed: 5)
    let kubelet = lab.kubelet
    let runtime = lab.runtime
    lab.add("later")
    lab.run(.seconds(20))
    var digest = Digest()
    kubelet.digest(into: &digest)
    runtime.digest(into: &digest)
    #expect(digest.value == value)
  }

  @Test(arguments: [
    "nginx", "nginx:1", "nginx:1.14.2", "nginx:stable-alpine3.20-slim", "nginx:mainline",
    "redis:7.4-alpine", "postgres:18-trixie", "mysql:lts", "mongo:8", "wordpress:php8.3-fpm",
    "wordpress:4.8-apache", "busybox:musl", "alpine:edge", "httpd:2.4", "perl:5.34.0",
    "python:3.13-slim-bookworm", "node:lts-alpine", "golang:1.25rc1", "memcached:1.4.36-alpine",
    "rabbitmq:management", "registry:2", "haproxy:lts", "traefik:v3.0", "traefik:langres",
    "debian:trixie-slim", "ubuntu:noble-20250404", "fedora:rawhide", "tomcat:jre21", "app:blue",
    "cart:dev", "code", "mango", "shop/ngnix", "registry.example/ngnix:lattest",
    "ngnix.example/nginx:lattest",
  ])
  func imagesThatExist(name: String) {
    let image = try? ImageCatalogue.resolve(name).get()
    #expect(image != nil)
  }

  @Test(arguments: [
    "ngnix:1.99", "ngin", "nginxx", "docker.io/ngnix", "library/reddis", "postgre:17", "pyhton:3",
    "ndoe", "nginx:lattest", "nginx:latst", "nginx:blue", "nginx:1.27-alpin", "nginx:99",
    "nginx:1.161", "docker.io/nginx:stabel",
  ])
  func imagesThatDoNotExist(name: String) {
    let image = try? ImageCatalogue.resolve(name).get()
    #expect(image == nil)
  }

  @Test func imageNames() {
    #expect(ImageCatalogue.normalized("nginx") == "docker.io/library/nginx:latest")
    #expect(ImageCatalogue.normalized("docker.io/nginx:1") == "docker.io/library/nginx:1")
    #expect(ImageCatalogue.normalized("shop/cart:v2") == "docker.io/shop/cart:v2")
    #expect(ImageCatalogue.normalized("registry.k8s.io/pause:3.10") == "registry.k8s.io/pause:3.10")
    #expect(ImageCatalogue.normalized("localhost/a@sha256:0f") == "localhost/a@sha256:0f")
    #expect(ImageCatalogue.normalized("") == "docker.io/library/:latest")
    #expect(ImageCatalogue.normalized("localhost:5000/a") == "localhost:5000/a:latest")
    let digest = "@sha256:fd8d9aa63ba2f0982b5304e1ee8d3b90a210bc1ffb5314d980eb6962f1a9715d"
    let pinned = try? ImageCatalogue.resolve("busybox:1.38.0" + digest).get()
    #expect(pinned?.repoDigest == "docker.io/library/busybox" + digest)
    for name in ["nginx:nonexistent", "a.invalid/x", "shop/invalid"] {
      guard case .failure = ImageCatalogue.resolve(name) else {
        Issue.record("\(name) should fail")
        continue
      }
    }
    for name in ["nginx", "Host/a__b:V1", "r.io:5000/a--b/c.d", "localhost/a", "a" + digest] {
      #expect(ImageName.problem(name) == nil)
    }
    for name in ["nginx:", "a//b", "a..b", "-a", "a b", "https://r.io/a", "a@sha256:12", "r.io/A"] {
      #expect(ImageName.problem(name)?.hasPrefix("invalid reference format") == true)
    }
    #expect(GoDuration.text(.milliseconds(1234)) == "1.234s")
    #expect(GoDuration.text(.milliseconds(850)) == "850ms")
    #expect(GoDuration.text(.seconds(200)) == "3m20s")
  }
}
