/// The load balancer through which every client reaches the API servers.
public enum ControlPlaneEndpoint {
  public static let ip: String = "10.0.0.10"
  public static let url: String = "https://\(ip):6443"
}
