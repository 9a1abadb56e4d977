import Basics

extension Basis {
  /// What a decision has set against what. A few forms cover nearly all decisions.
  public indirect enum Comparison: Sendable, Equatable {
    case count(Count)
    case room(Room)
    case labels(Selection)
    case time(Patience)
    case ranking(Ranking)
    case template(Templates)
    case scaling(Scaling)
  }

  /// The figures from which an autoscaler gets a number of pods.
  public struct Scaling: Sendable, Equatable {
    /// What one metric calls for.
    public struct Reading: Sendable, Equatable {
      public let resource: String
      /// The average of the pods that were measured.
      public let usage: Value
      public let target: Value
      public let measuredPods: Int
      /// The pods without a usable reading, for which a usage was assumed.
      public let assumedPods: Int
      /// The share of the target by which the usage may miss it, on the side on which it lies.
      public let tolerance: Double
      public let neededPods: Int

      public init(
        _ resource: String, usage: Value, target: Value, measuredPods: Int, assumedPods: Int,
        tolerance: Double, neededPods: Int
      ) {
        self.resource = resource
        self.usage = usage
        self.target = target
        self.measuredPods = measuredPods
        self.assumedPods = assumedPods
        self.tolerance = tolerance
        self.neededPods = neededPods
      }
    }

    /// The number that the recommendations within a stabilization window call for.
    public struct Window: Sendable, Equatable {
      public let pods: Int
      public let length: Span

      public init(pods: Int, length: Span) {
        self.pods = pods
        self.length = length
      }
    }

    public let current: Int
    public let minimum: Int
    public let maximum: Int
    /// Nil if the present number is out of range, so that no metric is read.
    public var reading: Reading?
    /// Nil unless it differs from the reading.
    public var window: Window?
    /// The furthest that this pass may go; nil unless that holds it back.
    public var rateLimit: Int?

    public init(current: Int, minimum: Int, maximum: Int) {
      self.current = current
      self.minimum = minimum
      self.maximum = maximum
    }
  }

  /// The pod template that is wanted, and the newest one that a ReplicaSet has.
  public struct Templates: Sendable, Equatable {
    public let wanted: PodTemplateSpec
    /// Nil if there is no ReplicaSet yet.
    public let newest: PodTemplateSpec?

    public init(wanted: PodTemplateSpec, newest: PodTemplateSpec?) {
      self.wanted = wanted
      self.newest = newest
    }
  }

  /// How many of something there are, against how many there should be.
  public struct Count: Sendable, Equatable {
    public enum Bound: Sendable { case exactly, atLeast, atMost }

    public enum Unit: Sendable {
      case pods, availablePods, healthyPods, completions, runningContainers
      case failures, successes, votes, allowedEvictions
      /// The pods that a budget's workloads should have.
      case expectedPods
      /// The pods with the newest template.
      case updatedPods
      /// The pods that a ReplicaSet asks for.
      case replicas
      /// The pods that a node's rules send a Service's requests to.
      case routedPods
    }

    public let unit: Unit
    public let bound: Bound
    public let wanted: Int
    public let counted: Int
    /// Which pods count.
    public let selector: LabelSelector?

    public init(
      _ counted: Int, _ unit: Unit, wanted: Int, _ bound: Bound = .exactly,
      selector: LabelSelector? = nil
    ) {
      self.unit = unit
      self.bound = bound
      self.wanted = wanted
      self.counted = counted
      self.selector = selector
    }
  }

  /// How much of a resource is taken in each of some places, and whether more fits there.
  public struct Room: Sendable, Equatable {
    public struct Place: Sendable, Equatable {
      public let name: String
      public let capacity: Value
      public let used: Value
      public let held: Hold?
      /// Nil if nothing was to be put there.
      public let verdict: Verdict?

      public init(
        _ name: String, capacity: Value, used: Value, held: Hold? = nil, _ verdict: Verdict? = nil
      ) {
        self.name = name
        self.capacity = capacity
        self.used = used
        self.held = held
        self.verdict = verdict
      }
    }

    /// Room that is kept for the pods that are nominated to a node.
    public struct Hold: Sendable, Equatable {
      public let amount: Value
      public let pods: [ObjectKey]

      public init(_ amount: Value, for pods: [ObjectKey]) {
        self.amount = amount
        self.pods = pods
      }
    }

    /// A node that is the only one to fit has no score.
    public enum Verdict: Sendable, Equatable {
      case chosen(score: Int64?)
      /// With what it has lost the most points by; nil if it is as good as the chosen one.
      case fits(score: Int64?, lostBy: Preference? = nil)
      case refused(Misfit)
    }

    /// What one of the scheduler's scores looks at.
    public enum Preference: Sendable, Equatable {
      case freeRoom, balance, spread, image, nodeAffinity, podAffinity, taints, volumes
    }

    public enum Misfit: Sendable, Equatable {
      case tooLittle(resource: String)
      case lacksLabels(StringMap)
      case taint(key: String)
      case cordoned, nodeAffinity, portInUse, spread, podAffinity, antiAffinity, volume
      /// The pod asks for another node by its name.
      case notNamed
      /// In a plugin's own words.
      case other(String)
    }

    /// As the API names it: `memory`, `requests.cpu`, `pods`.
    public let resource: String
    /// Nil if only the usage is counted, as for a quota.
    public let needed: Value?
    /// What a node must have besides room.
    public let labels: StringMap
    public let places: [Place]

    public init(
      _ resource: String, needed: Value?, labels: StringMap = StringMap(), in places: [Place]
    ) {
      self.resource = resource
      self.needed = needed
      self.labels = labels
      self.places = places
    }
  }

  /// The pods that a selector matches.
  public struct Selection: Sendable, Equatable {
    public let selector: StringMap
    public let matching: Int
    /// Those that should get requests.
    public let ready: Int
    /// How many pods the slices list as ready, and how many of those entries are still right.
    public let listed: Int
    public let kept: Int
    /// Whether the Service has `publishNotReadyAddresses`.
    public let ignoresReadiness: Bool

    public init(
      _ selector: StringMap, matching: Int, ready: Int, listed: Int, kept: Int,
      ignoresReadiness: Bool = false
    ) {
      self.selector = selector
      self.matching = matching
      self.ready = ready
      self.listed = listed
      self.kept = kept
      self.ignoresReadiness = ignoresReadiness
    }
  }

  /// How long something has lasted, against how long it may.
  public struct Patience: Sendable, Equatable {
    public enum Subject: Sendable, Equatable {
      case heartbeats
      case taint(key: String)
      case untoleratedTaint(key: String)
      /// Of a leader's Lease, by its holder.
      case renewals
      case answers
      /// A member's election timeout, which starts again whenever it hears a leader or votes.
      case leader
      case backoff(failures: Int)
      case restartBackoff(restarts: Int)
      case progress
      case timeToLive
    }

    public let subject: Subject
    public let limit: Span
    public let elapsed: Span

    public init(_ subject: Subject, limit: Span, elapsed: Span) {
      self.subject = subject
      self.limit = limit
      self.elapsed = elapsed
    }
  }

  /// Pods in the order in which they would have to go.
  public struct Ranking: Sendable, Equatable {
    public struct Entry: Sendable, Equatable {
      public let pod: ObjectKey
      public let priority: Int
      public let request: Value
      /// Nil if only requests count.
      public let usage: Value?
      public let isChosen: Bool

      public init(
        _ pod: ObjectKey, priority: Int, request: Value, usage: Value? = nil, isChosen: Bool
      ) {
        self.pod = pod
        self.priority = priority
        self.request = request
        self.usage = usage
        self.isChosen = isChosen
      }
    }

    /// The pod for which room is made.
    public struct Claimant: Sendable, Equatable {
      public let priority: Int
      public let needed: Value
      /// What the node has left while all its pods stay.
      public let free: Value

      public init(priority: Int, needed: Value, free: Value) {
        self.free = free
        self.priority = priority
        self.needed = needed
      }
    }

    public let resource: String
    /// Nil if the node itself is short.
    public let claimant: Claimant?
    public let entries: [Entry]

    public init(_ resource: String, for claimant: Claimant? = nil, entries: [Entry]) {
      self.resource = resource
      self.claimant = claimant
      self.entries = entries
    }
  }
}
