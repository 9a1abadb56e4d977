import KubeAPI
import Testing

@Suite struct NoteTests {
  @Test func aWriteIsPutIntoWords() {
    let pod = ObjectReference(.pod, ObjectKey(namespace: "default", name: "web-1"))
    let note = Note(
      wrote: pod, change: .bound(node: "worker-1"), revision: 812, subresource: .binding,
      user: "system:kube-scheduler")
    #expect(
      note.message
        == "bound pod default/web-1 to worker-1 at revision 812 for system:kube-scheduler")
    #expect(note.kind == .write && note.revision == 812)
    #expect(note.summary == "bound pod default/web-1 to worker-1")
    let node = ObjectReference(.node, ObjectKey(name: "worker-1"))
    let nobody = Note(wrote: node, change: .created, revision: 3, subresource: nil, user: "")
    #expect(nobody.message == "created node worker-1 at revision 3 for system:anonymous")
  }
}
