import TestSupport
import Testing

/// The tools with which public labs look into a control plane.
struct LabToolTests {
  @Test func aSeparatorMayBeTheEqualsSign() throws {
    try expectPasses(
      """
      - {ssh: master-1, run: "echo a=b=c | awk -F= '{print $2 $3 $1}'", output: bca}
      - {ssh: master-1, run: "echo a=b=c | cut -d= -f2- | tr = +", output: b+c}
      - {ssh: master-1, run: "echo crimson | grep -a crim | rev", output: nosmirc}
      """)
  }
}
