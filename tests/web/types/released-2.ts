// The type names of release 2. Type-checked only, never run.
export type {
  Advice, AfterFailure, Amount, Answered, Away, Band, Bands, CheapestHosts, CheckResult, ClusterKind, Concurrency,
  Costs, CountedOtherwise, DataReport, Decided, Derivation, DerivationInput, DetectionTimes, Disk, DomainLoss,
  DomainRestartPlan, DynamicMemory, DynamicMemoryCount, Effort, ExportKind, ExportedFile, FailingSet,
  FailoverCapacity, FailoverCapacityAnswer, FailureOrder, FailureUnit, FigureTable, Figures, Frontier, Growth,
  Headroom, HeadroomError, Help, Home, Host, HostLoss, HostMemory, HostTimes, HostToDrain, HostsAtPrice,
  HostsForDomain, HostsOfClass, HostsToBuy, Impossible, InForceBoolean, InForceNullableNumber, InForceNullableString,
  InForceNullableUint32, InForceNumber, InForceString, InForceUint32, InitInput, InitOutput, Level, Live, Method,
  Migration, MigrationAnswer, Month, Moves, MovesProof, NightStep, OpenedCluster, OpenedClusters, OpenedKind,
  OpenedText, Outages, PatchNight, Pattern, Placement, PlacementAnswer, PlanDocument, PlanNetwork, PlanOperations,
  PlanPolicy, PlanReadiness, PlanStorage, Platform, Point, Pool, PortRole, Ports, Power, PriceRow, PricedHosts,
  PricedSize, Priority, PriorityTimes, Probe, Problem, ProblemPlace, Profile, Protection, Quick, Quorum, QuorumRule,
  Reason, Report, ReportNetwork, ReportOperations, ReportOptions, ReportPolicy, ReportReadiness, ReportStorage,
  Resiliency, RestartPlan, RestartTime, RoundLimit, RuleResult, Rules, SearchBudget, Sections, Service, ServiceTimes,
  SharedDisk, Shed, Shortage, SmallestHost, StallCause, State, Step, StorageKind, SyncInitInput, Takeover, Team,
  TimesAway, Transport, Tried, Unplanned, Vm, VmMigration, VmOverheadRule, VmSize, WaveOfHosts, Witness, WitnessPlace,
  Workload, Year, YearByMethod,
} from 'headroom';
