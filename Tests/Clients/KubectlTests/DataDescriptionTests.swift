import KubeAPI
import Testing

/// `describe` of config maps and secrets.
struct DataDescriptionTests {
  @Test func aSecretKeepsItsValues() throws {
    var shell = try Shell.withWeb()
    shell.ok("create secret generic s --from-literal=p=geheim! --from-literal=q=")
    #expect(
      shell.ok("describe secret s") == """
        Name:         s
        Namespace:    default
        Labels:       <none>
        Annotations:  <none>

        Type:  Opaque

        Data
        ====
        p:  7 bytes
        q:  0 bytes

        """)
  }

  @Test func aConfigMapShowsThem() throws {
    var shell = try Shell.withWeb()
    shell.ok("create cm c --from-literal=a=1 --from-literal=b=x")
    shell.ok("patch cm c --type=merge -p '{\"binaryData\":{\"z\":\"AAEC\"}}'")
    #expect(
      shell.ok("describe cm c") == """
        Name:         c
        Namespace:    default
        Labels:       <none>
        Annotations:  <none>

        Data
        ====
        a:
        ----
        1

        b:
        ----
        x


        BinaryData
        ====
        z: 3 bytes

        Events:  <none>

        """)
  }
}
