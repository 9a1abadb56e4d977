import Basics
import Engine
import TestSupport
import Testing

/// Backup and recovery commands taken from published runbooks.
struct RunbookTests {
  @Test(arguments: [
    "https://127.0.0.1:2379", "https://[127.0.0.1]:2379", "localhost:2379", "https://[::1]:2379/",
  ])
  func loopbackIsAMember(endpoint: String) throws {
    var shell = try Shell.three()
    let etcdctl =
      "etcdctl --endpoints=\(endpoint) --cacert=ca.crt --cert=server.crt --key=server.key"
    #expect(shell.ok("\(etcdctl) put a 1") == "OK\n")
    #expect(shell.ok("\(etcdctl) endpoint health").hasPrefix("\(endpoint) is healthy"))
  }

  @Test(arguments: [("restore", " --data-dir=/var/lib/etcd"), ("status", "")])
  func movedCommandsPointToEtcdutl(verb: String, flags: String) throws {
    var shell = try Shell.three()
    let (text, code) = shell.run("etcdctl snapshot \(verb) b.db --data-dir /var/lib/etcd")
    #expect(code == 1 && text.hasSuffix("etcdutl snapshot \(verb) b.db\(flags)\n"))
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ["master-1=https://10.1.0.2:2380"], ["master=https://127.0.0.1:2380"],
      ["m1=http://10.1.0.2:2380", "m2=http://10.1.0.3:2380", "m3=http://10.1.0.4:2380"],
    ])
  func aRestoreNamesMembersByAddress(members: [String]) throws {
    var shell = try members.count == 3 ? Shell.three() : Shell(ClusterSpec(masters: 1, workers: 0))
    let folder = try Folder()
    shell.ok("etcdctl put mark before")
    shell.ok("etcdctl snapshot save \(folder.path)/b.db")
    shell.ok("etcdctl put mark after")
    for member in members {
      let pair = member.split(separator: "=")
      shell.ok(
        "etcdutl snapshot restore \(folder.path)/b.db --name \(pair[0]) "
          + "--initial-cluster \(members.joined(separator: ",")) --initial-advertise-peer-urls \(pair[1])"
      )
    }
    shell.wait(.seconds(10))
    #expect(shell.ok("etcdctl get mark") == "mark\nbefore\n")
    #expect(shell.world.etcdHealth.healthy == members.count)
  }

  @Test(arguments: [true, false])
  func aSurvivorIsForcedIntoANewClusterAndTheOthersRejoin(isStopped: Bool) throws {
    var shell = try Shell.three()
    func identity() -> [Substring] {
      Array(
        shell.ok("etcdctl get mark -w fields --endpoints master-1").split(separator: "\n").prefix(2)
      )
    }
    shell.ok("etcdctl put mark kept")
    let before = identity()
    for host in ["master-2", "master-3"] { try shell.world.apply(.fail(Fault(.host(host)))) }
    #expect(shell.run("etcdctl put lost 1").code == 1)
    if isStopped { try shell.world.apply(.kill(host: "master-1", process: "etcd")) }
    shell.ok("etcd --name master-1 --data-dir=/var/lib/etcd --force-new-cluster")
    shell.wait(.seconds(5))
    #expect(shell.ok("etcdctl get mark") == "mark\nkept\n")
    #expect(shell.ok("etcdctl get lost").isEmpty)
    #expect(shell.world.etcdMemberIDs.count == 1)
    #expect(identity() == before)

    try shell.world.apply(.healAll)
    shell.wait(.seconds(20))
    #expect(shell.world.runningEtcdHosts == ["master-1"])
    shell.ok("etcdctl member add master-2 --peer-urls=https://10.1.0.3:2380")
    shell.ok("etcd --name master-2 --initial-cluster-state existing")
    shell.wait(.seconds(10))
    #expect(shell.ok("etcdctl get mark --endpoints master-2") == "mark\nkept\n")
    #expect(shell.world.etcdHealth.healthy == 2)
    #expect(shell.world.monitor.violations.isEmpty)
  }

  @Test func theOldMajorityMayStillWriteAfterAMemberIsForced() throws {
    var shell = try Shell.three()
    try shell.world.apply(.fail(Fault(.host("master-1"), .cut)))
    shell.ok("etcd --name master-1 --force-new-cluster")
    shell.wait(.seconds(5))
    shell.ok("etcdctl put lost 1 --endpoints master-2")
    try shell.world.apply(.healAll)
    shell.wait(.seconds(10))
    #expect(shell.ok("etcdctl get lost --endpoints master-1").isEmpty)
    #expect(shell.world.monitor.violations.isEmpty)
  }

  @Test func aMemberWithoutDataCannotBeForced() throws {
    var shell = try Shell.three()
    try shell.world.apply(.fail(Fault(.disk("master-1"), .lost)))
    #expect(
      shell.run("etcd --name master-1 --force-new-cluster").text
        == "Error: etcd on master-1 has no readable data; restore a snapshot instead\n")
  }
}
