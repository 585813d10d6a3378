// The types and signatures of release 0.2.0. Type-checked only, never run. This file is frozen.
import * as current from 'headroom';

/** Results may contain plans of later versions. */
type ResultPlan = current.PlanDocument;

// Each function accepts the released arguments, and its result has the released fields.
export const functions: {
  assess: (plan: PlanDocument, options?: ReportOptions) => Report;
  decodeLink: (text: string) => ResultPlan;
  encodeLink: (plan: PlanDocument) => string;
  estimate: (input: EstimateInput) => EstimateReport;
  exportFile: (plan: PlanDocument, kind: ExportKind) => ExportedFile | null;
  failoverCapacity: (plan: PlanDocument, options?: ReportOptions) => FailoverCapacityAnswer;
  migrationTimes: (plan: PlanDocument, options?: ReportOptions) => MigrationAnswer;
  openClusters: (text: string | Uint8Array) => OpenedClusters;
  openText: (text: string | Uint8Array) => OpenedText;
  placement: (plan: PlanDocument, options?: ReportOptions) => PlacementAnswer;
  platformDifferences: (from: string, to: string) => string[];
  size: (plans: PlanDocument | PlanDocument[], options: SizingOptions) => Sizing;
  whatIf: (plan: PlanDocument, changes: ClusterChange[]) => WhatIfResult;
} = current;
export const error = (thrown: current.HeadroomError): HeadroomError => thrown;

// An assignment does not notice a removed optional field, but `Pick` does.
export type Fields = [
  Pick<current.Costs, keyof Costs>, Pick<current.Disk, keyof Disk>, Pick<current.DynamicMemory, keyof DynamicMemory>,
  Pick<current.EstimateInput, keyof EstimateInput>, Pick<current.Host, keyof Host>,
  Pick<current.ImportNote, keyof ImportNote>, Pick<current.Pacemaker, keyof Pacemaker>,
  Pick<current.PacemakerColocation, keyof PacemakerColocation>, Pick<current.PacemakerNode, keyof PacemakerNode>,
  Pick<current.PacemakerOrder, keyof PacemakerOrder>, Pick<current.PacemakerResource, keyof PacemakerResource>,
  Pick<current.PlacementRule, keyof PlacementRule>, Pick<current.PlanDocument, keyof PlanDocument>,
  Pick<current.PlanNetwork, keyof PlanNetwork>, Pick<current.PlanOperations, keyof PlanOperations>,
  Pick<current.PlanPolicy, keyof PlanPolicy>, Pick<current.PlanReadiness, keyof PlanReadiness>,
  Pick<current.PlanStorage, keyof PlanStorage>, Pick<current.Pool, keyof Pool>, Pick<current.Ports, keyof Ports>,
  Pick<current.ReportOptions, keyof ReportOptions>, Pick<current.Service, keyof Service>,
  Pick<current.SizingHost, keyof SizingHost>, Pick<current.SizingOptions, keyof SizingOptions>,
  Pick<current.SizingTotals, keyof SizingTotals>, Pick<current.Summary, keyof Summary>, Pick<current.Vm, keyof Vm>,
  Pick<current.Workload, keyof Workload>,
];

export type {
  Advice, AfterFailure, Amount, Answered, Answers, Away, Band, Bands, CheapestHosts, CheckKind, CheckResult,
  ClusterChange, ClusterKind, ClusterManager, Concurrency, Costs, CountedOtherwise, DataReport, Decided, Derivation,
  DerivationInput, DetectionTimes, Disk, DomainLoss, DomainRestartPlan, DynamicMemory, DynamicMemoryCount, Effort,
  EstimateAssumption, EstimateHostFailure, EstimateInput, EstimateLink, EstimateLive, EstimateMeasurement,
  EstimateQuick, EstimateReport, EstimateRequiredLink, EstimateWorkload, Evacuation, ExportKind, ExportedFile,
  FailingSet, FailoverCapacity, FailoverCapacityAnswer, FailureOrder, FailureUnit, FigureTable, Figures, Frontier,
  FrontierPoint, Growth, Headroom, HeadroomError, Help, Home, Host, HostDrain, HostLoss, HostMemory, HostTimes,
  HostToDrain, HostsAtPrice, HostsForDomain, HostsOfClass, HostsToBuy, ImportNote, Impossible, InForce,
  InForceArrayOfString, InForceBoolean, InForceNullableBoolean, InForceNullableNumber, InForceNullableString,
  InForceNullableUint32, InForceNumber, InForceString, InForceUint32, InitInput, InitOutput, Level, Live, LiveFigures,
  LiveMigration, MemoryBasis, MemoryResults, Method, Migration, MigrationAnswer, MigrationHelp, MigrationMethod, Month,
  MoveStep, Moves, MovesProof, NetworkInForce, NightStep, NoteResult, OpenedCluster, OpenedClusters, OpenedKind,
  OpenedText, OperationsInForce, Outages, Pacemaker, PacemakerColocation, PacemakerNode, PacemakerOrder,
  PacemakerResource, PacemakerResourceKind, ParallelWaves, Part, PatchNight, PatchWindow, Pattern, PlacedVm, Placement,
  PlacementAnswer, PlacementRule, PlanDocument, PlanNetwork, PlanOperations, PlanPolicy, PlanReadiness, PlanStorage,
  Platform, PlatformLimit, Point, PolicyInForce, Pool, PoolSettings, PortRole, Ports, Power, PriceRow, PricedHosts,
  PricedSize, Priority, PriorityTimes, Probe, Problem, ProblemPlace, Profile, Protection, Quantity, Quick,
  QuickMigration, Quorum, QuorumRule, Reason, RecommendedAction, Report, ReportNetwork, ReportOperations, ReportOptions,
  ReportPolicy, ReportReadiness, ReportStorage, Resiliency, RestartPlan, RestartPriority, RestartTime, RoundLimit,
  RuleFigures, RuleKind, RuleResult, Rules, Scheduler, SearchBudget, Sections, Service, ServiceTimes, SharedDisk, Shed,
  Shortage, Sizing, SizingCorePrice, SizingHost, SizingLine, SizingNeed, SizingOptions, SizingResult, SizingSetting,
  SizingStorage, SizingSummary, SizingTotals, SmallestHost, StallCause, State, Step, StorageInForce, StorageKind,
  Summary, SummaryCheck, SummaryHeadroom, SyncInitInput, Takeover, Team, TimesAway, Transport, Tried, Unplanned,
  Verdict, Vm, VmBands, VmMigration, VmOverheadRule, VmSize, WaveOfHosts, WhatIfResult, WhatIfStep, Witness,
  WitnessPlace, Workload, Year, YearByMethod,
} from 'headroom';

// Arguments
type AfterFailure = 'restart-only' | 'rearrange';
type CheckKind = 'capacity' | 'restart' | 'quorum' | 'storage' | 'rules' | 'ha' | 'cpu' | 'inventory';
type ClusterChange = | { type: 'add-vms'; count: number; memoryMib: number; vcpus: number } | { type: 'remove-vm'; vm:
  string } | { type: 'resize-vm'; vm: string; memoryMib: number; vcpus: number } | { type: 'move-vm'; vm: string; host:
  string } | { type: 'add-hosts'; count: number; memoryMib: number; cores: number } | { type: 'resize-host'; host:
  string; memoryMib: number; cores: number } | { type: 'drain'; host: string } | { type: 'retire'; host: string } | {
  type: 'fail'; host: string } | { type: 'power-off'; host: string } | { type: 'set'; key: string; value: string } | {
  type: 'set-priority'; vm: string; priority: string } | { type: 'prefer-hosts'; vm: string; hosts: Array<string> } | {
  type: 'restrict-hosts'; vm: string; hosts: Array<string> } | { type: 'remove-rule'; rule: string } | { type: 'grow';
  months: number };
type ClusterManager = 'pacemaker' | 'kubevirt' | 'ovirt' | 'openstack' | 'cloudstack' | 'other';
interface Costs { coreYear?: number | null; currency?: string | null; datacenter16Cores?: number | null; hostWatts?:
  number | null; megawattHour?: number | null; outageHour?: number | null; processors?: number | null; standard16Cores?:
  number | null; windowsVms?: number | null; yearsOfUse?: number | null }
interface Disk { provisionedGigabytes: number; pool?: string; usedGigabytes?: number | null }
interface DynamicMemory { startupMib: number; minimumMib: number; maximumMib: number; assignedMib?: number | null }
type DynamicMemoryCount = 'assigned' | 'startup' | 'maximum';
type Effort = 'interactive' | 'thorough';
interface EstimateInput { memoryMib: number; dirtyRateMegabytesPerSecond?: number | null; diskMib?: number | null;
  diskWriteMegabytesPerSecond?: number | null; downtimeLimitMilliseconds?: number | null; linkGigabitsPerSecond?: number
  | null; links?: number | null; maxDowntimeSeconds?: number | null; maxDurationSeconds?: number | null;
  memoryInUseMib?: number | null; platform?: string | null; replicated?: boolean | null; setupMilliseconds?: number |
  null; storageMegabytesPerSecond?: number | null; streams?: number | null; throughputMegabytesPerSecond?: number |
  null; workingSetMib?: number | null; workload?: 'idle' | 'general' | 'file-server' | 'database-read' |
  'database-write' | 'cache' | null }
type ExportKind = 'report' | 'plan' | 'placement' | 'restarts' | 'formula' | 'proof' | 'schedule' | 'moves' |
  'fewest-moves' | 'hosts' | 'levels' | 'pairs' | 'times' | 'migration' | 'night' | 'drain' | 'outage' | 'year' |
  'growth' | 'frontier' | 'rules' | 'restart-preferences';
type FailureOrder = 'at-once' | 'one-after-another';
type FailureUnit = 'host' | 'fault-domain' | 'site';
interface Host { name: string; memoryMib: number; cores: number; clockMhz?: number; count?: number; driveGigabytes?:
  number | null; drives?: number | null; faultDomain?: string | null; gpuParts?: number | null; price?: number | null;
  processor?: string | null; reserveMib?: number | null; site?: string | null; state?: State; threads?: number | null;
  votes?: number | null }
interface ImportNote { check: CheckKind; result: NoteResult; code?: number | null; text?: string | null }
type MemoryBasis = 'configured' | 'consumed';
type Method = 'pre-copy' | 'post-copy' | 'post-copy-after-pass' | 'stop-and-copy';
type NoteResult = 'read' | 'not-exported' | 'unread' | 'failed';
interface Pacemaker { colocations?: Array<PacemakerColocation>; consensusMilliseconds?: number | null; memoryAttribute?:
  string; nodes?: Array<PacemakerNode>; orders?: Array<PacemakerOrder>; resources?: Array<PacemakerResource>;
  stickiness?: number; tokenMilliseconds?: number | null }
interface PacemakerColocation { dependent?: string; noncritical?: boolean; primary?: string; promoted?: boolean; rule?:
  string | null; score?: number }
interface PacemakerNode { fencedBy?: Array<string>; fencingDelayMilliseconds?: number; name?: string; utilization?: Record<string, number>
  }
interface PacemakerOrder { asymmetrical?: boolean; first?: string; optional?: boolean; promoted?: boolean; then?: string
  }
interface PacemakerResource { cloneMax?: number | null; disabled?: boolean; group?: string | null; hosts?:
  Array<string>; indirectBans?: Array<string>; kind?: PacemakerResourceKind; name?: string; noncritical?: boolean;
  primitives?: number | null; priority?: number; promotedHosts?: Array<string>; promotedMax?: number; promotionScores?:
  Record<string, number>; rank?: number; scores?: Record<string, number>; stickiness?: number; unmanaged?: boolean; utilization?: Record<string, number> }
type PacemakerResourceKind = 'vm' | 'primitive' | 'group' | 'clone';
type Pattern = 'sequential' | 'random' | 'skewed';
interface PlacementRule { name: string; kind: RuleKind; by?: FailureUnit | null; hard?: boolean | null }
interface PlanDocument { format: 'headroom-plan'; version: 1 | 2 | 3 | 4; platform: 'hyper-v-2008' | 'hyper-v-2008-r2' |
  'hyper-v-2012' | 'hyper-v-2012-r2' | 'hyper-v-2016' | 'hyper-v-2019' | 'hyper-v-2022' | 'hyper-v-2025' | 'azure-local'
  | 'vsphere-6' | 'vsphere-7' | 'vsphere-8' | 'vsphere-9' | 'xenserver-8' | 'xcp-ng' | 'proxmox-ve' | 'kvm-pacemaker' |
  'nutanix-ahv' | 'ganeti'; $schema?: string | null; costs?: Costs; growthPercentPerMonth?: number | null; hosts?:
  Array<Host>; importNotes?: Array<ImportNote>; name?: string; network?: PlanNetwork; operations?: PlanOperations;
  pacemaker?: Pacemaker | null; platformVersion?: 'xenserver-9' | 'proxmox-ve-8' | 'proxmox-ve-9.0' | 'proxmox-ve-9.2' |
  null; policy?: PlanPolicy; pools?: Array<Pool>; probe?: Probe | null; readiness?: PlanReadiness; rules?:
  Array<PlacementRule>; secondProbe?: Probe | null; services?: Array<Service>; storage?: PlanStorage; vms?: Array<Vm> }
interface PlanNetwork { bandwidthCapMegabytesPerSecond?: number | null; changeoverMilliseconds?: number | null;
  compressionMegabytesPerSecond?: number | null; compressionRatioPercent?: number | null; concurrent?: number | null;
  deltaRatioPercent?: number | null; downtimeLimitMilliseconds?: number | null; emptyPageNanoseconds?: number | null;
  guestTickMilliseconds?: number | null; linkGigabitsPerSecond?: number | null; links?: number | null; method?: Method |
  null; mtuBytes?: number | null; ports?: Array<Ports>; resumeMilliseconds?: number | null; setupMilliseconds?: number |
  null; sharePercent?: number | null; siteGigabitsPerSecond?: number | null; siteMilliseconds?: number | null;
  slowsGuest?: boolean | null; streamLimitGigabitsPerSecond?: number | null; streams?: number | null; transport?:
  Transport | null; vlan?: boolean | null; vmPorts?: number | null }
interface PlanOperations { applicationSeconds?: number | null; bootReadMib?: number | null; bootStoragePercent?: number
  | null; crossSubnet?: boolean | null; detectionSeconds?: number | null; guestMtbfHours?: number | null;
  guestPatchMinutes?: number | null; guestPatchesPerYear?: number | null; hostMtbfHours?: number | null; hostsAtOnce?:
  number | null; loadBalancerSeconds?: number | null; patchMinutes?: number | null; patchesPerYear?: number | null;
  repairHours?: number | null; resiliencyLevel?: Resiliency | null; resiliencySeconds?: number | null; startsAtOnce?:
  number | null; storageReadMegabytesPerSecond?: number | null; windowMinutes?: number | null }
interface PlanPolicy { afterFailure?: AfterFailure | null; antiAffinityIsHard?: boolean | null; countStopped?: boolean |
  null; cpuLoadIsPeak?: boolean | null; cpuLoadMhz?: number | null; cpuLoadVcpus?: number | null; cpuLoadVmSumMhz?:
  number | null; cpuTargetPercent?: number | null; dynamicMemory?: DynamicMemoryCount | null; failureOrder?:
  FailureOrder | null; failureUnit?: FailureUnit | null; haEnabled?: boolean | null; manager?: ClusterManager | null;
  memoryBasis?: MemoryBasis | null; memoryOvercommitPercent?: number | null; memoryReservePercent?: number | null;
  processorCompatibility?: boolean | null; quorum?: QuorumRule | null; reservedCores?: number | null; scheduler?:
  Scheduler | null; searchBudget?: SearchBudget | null; shed?: Shed | null; targetPercent?: number | null; tolerate?:
  number | null; twoNode?: boolean | null; vcpusPerCore?: number | null; vcpusPerCoreTarget?: number | null;
  vmOverhead?: VmOverheadRule | null; vmOverheadMib?: number | null; vmsPerHost?: number | null; witness?: Witness |
  null; witnessPlace?: WitnessPlace | null }
interface PlanReadiness { accepted?: Array<string>; met?: Array<string>; missing?: Array<string> }
interface PlanStorage { cacheGigabytes?: number | null; copiesApartBy?: FailureUnit | null; countProvisioned?: boolean |
  null; dataReductionPercent?: number | null; driveGigabytes?: number | null; driveLetterPerVm?: boolean | null;
  drivesPerHost?: number | null; fillPercent?: number | null; kind?: StorageKind | null; name?: string | null; place?:
  WitnessPlace | null; protection?: Protection | null; rawGigabytes?: number | null; readMegabytesPerSecond?: number |
  null; replicationSeconds?: number | null; usableGigabytes?: number | null; writeMegabytesPerSecond?: number | null;
  writtenMegabytesPerSecond?: number | null }
interface Pool { name: string; copiesApartBy?: FailureUnit | null; driveGigabytes?: number | null; drivesPerHost?:
  number | null; fillPercent?: number | null; hosts?: Array<string>; kind?: StorageKind | null; place?: WitnessPlace |
  null; protection?: Protection | null; usableGigabytes?: number | null }
type PortRole = 'management' | 'heartbeat' | 'migration' | 'storage' | 'guests';
interface Ports { count: number; gigabitsPerSecond?: number | null; rdma?: boolean; roles?: Array<PortRole>; srIov?:
  boolean; team?: Team | null }
type Power = 'running' | 'stopped';
type Priority = 'high' | 'medium' | 'low' | 'no-auto-start';
interface Probe { memoryMib: number; vcpus: number }
type Profile = 'idle' | 'general' | 'file-server' | 'database-read' | 'database-write' | 'cache';
type Protection = 'two-copies' | 'three-copies' | 'four-copies' | 'single-parity' | 'dual-parity' | 'nested-mirror' |
  'nested-parity';
type QuorumRule = 'not-needed' | 'majority' | 'dynamic' | 'dynamic-with-pool' | 'disk-only';
interface ReportOptions { advice?: boolean; effort?: Effort; failures?: number | null; moves?: boolean; outage?:
  boolean; restartPlans?: boolean; rules?: boolean; schedule?: boolean; year?: boolean }
type Resiliency = 'always-isolate' | 'isolate-on-special-heartbeat';
type RuleKind = 'anti-affinity' | 'affinity';
type Scheduler = 'pacemaker-default' | 'pacemaker-balanced' | 'pacemaker-utilization' | 'pacemaker-minimal' |
  'proxmox-basic' | 'proxmox-static' | 'proxmox-dynamic' | 'xapi' | 'fewest-groups' | 'any';
type SearchBudget = 'short' | 'usual' | 'long';
interface Service { name: string; changedGigabytesPerHour?: number | null; guestWitness?: boolean | null; keepsData?:
  boolean | null; knowsClusters?: boolean | null; monitored?: boolean | null; needed?: number | null; nodesElsewhere?:
  number | null; outageHour?: number | null; physicalNodes?: number | null; replicaSeconds?: number | null; sharedDisk?:
  SharedDisk | null; takeover?: Takeover | null; vms?: Array<string> }
type SharedDisk = 'not-told' | 'none' | 'iscsi' | 'fibre-channel' | 'smb' | 'shared-vhdx' | 'vhd-set' | 'pass-through';
type Shed = 'nothing' | 'low' | 'low-and-medium';
interface SizingCorePrice { platform: string; price: number }
interface SizingHost { memoryMib: number; cores: number; clockMhz?: number | null; driveGigabytes?: number | null;
  drives?: number | null; price?: number | null }
interface SizingOptions { hosts: Array<SizingHost>; corePrice?: number | null; corePrices?: Array<SizingCorePrice>;
  cpuTargetPercent?: number | null; dataReduction?: number | null; diskSpace?: 'used' | 'provisioned'; exclude?:
  Array<string>; growthPercent?: number | null; hostReserveMib?: number | null; licenseYears?: number | null;
  maxUtilizationPercent?: number | null; memoryTargetPercent?: number | null; minHosts?: number | null; platforms?:
  Array<string>; protection?: 'two-copies' | 'three-copies' | 'four-copies' | 'single-parity' | 'dual-parity' |
  'nested-mirror' | 'nested-parity'; reservedCores?: number | null; storage?: 'hyperconverged' | 'external' | 'ceph' |
  'storage-spaces-direct' | 'vsan-express' | 'vsan' | 'nutanix'; storageTargetPercent?: number | null; tolerate?: number
  | null; totals?: SizingTotals | null; vcpusPerCore?: number | null; years?: number | null }
interface SizingTotals { vms: number; vcpus: number; memoryMib: number; cpuLoadMhz?: number | null; diskGigabytes?:
  number | null }
type State = 'in-service' | 'maintenance' | 'offline';
type StorageKind = 'not-told' | 'external' | 'storage-spaces-direct' | 'vsan' | 'vsan-express' | 'ceph' | 'nutanix' |
  'replicated';
type Takeover = 'host-cluster' | 'guest-cluster' | 'load-balancer' | 'nothing';
type Team = 'none' | 'switch-embedded' | 'lbfo' | 'bond';
type Transport = 'tcp' | 'smb' | 'rdma' | 'tunnel';
interface Vm { name: string; vcpus: number; affinity?: string | null; affinityBy?: FailureUnit; antiAffinity?: string |
  null; antiAffinityBy?: FailureUnit; contact?: string | null; copiesOn?: Array<string>; count?: number; cpuLoadMhz?:
  number | null; cpuReservationMhz?: number; currentHosts?: Array<string>; diskMib?: number | null; diskUsedMib?: number
  | null; diskWriteMegabytesPerSecond?: number | null; disks?: Array<Disk>; dynamicMemory?: DynamicMemory | null;
  gpuParts?: number; highlyAvailable?: boolean; hostBound?: boolean; ids?: Array<string>; localDisks?: boolean;
  memoryInUseMib?: number | null; memoryMib?: number | null; memoryReservationMib?: number; migrationTimeoutSeconds?:
  number | null; possibleOwners?: Array<string>; power?: Power; preferredOwners?: Array<string>; priority?: Priority;
  restartsToMove?: boolean; rules?: Array<string>; storageHosts?: Array<string>; workload?: Workload }
type VmOverheadRule = 'formula';
type Witness = 'none' | 'disk' | 'file-share' | 'cloud' | 'quorum-device';
type WitnessPlace = | 'elsewhere' | { faultDomain: string };
interface Workload { bootSeconds?: number | null; dirtyRateMegabytesPerSecond?: number | null; pattern?: Pattern | null;
  profile?: Profile; workingSetMib?: number | null }

// Results
interface Advice { hostsToBuy: Array<HostsToBuy>; frontier: Frontier | null; growth: Growth | null; answers:
  Array<Answered>; actions: Array<RecommendedAction>; powerOff: RecommendedAction | null }
type Amount = | { memoryMib: number | null } | { vcpus: number | null } | { cpuReservationMhz: number | null } | { vms:
  number | null } | { gpuParts: number | null };
interface Answered { topic: string; title: string; headline: string; notes: Array<string>; tables: Array<Figures> }
interface Away { vm: string; band: Band }
interface Band { lowSeconds: number | null; likelySeconds: number | null; highSeconds: number | null }
interface Bands { assignedMib: number | null; inUseMib: number | null; liveTotal: Band | null; liveDowntime: Band |
  null; quickDowntime: Band | null; mattersMost: string | null; helps: Array<Help> }
interface CheapestHosts { price: number | null; isProved: boolean; hosts: Array<HostsAtPrice> }
interface CheckResult { code: string; level: string; severity: string; state: string; shouldBe: string; found: string;
  acceptedBecause: string | null; why: string; remedy: string; source: string; place: ProblemPlace | null }
type ClusterKind = 'cluster' | 'standAloneHost' | 'noCluster';
interface Concurrency { best: number; limit: number; eachWay: boolean; tried: Array<Tried> }
interface CountedOtherwise { count: string; tolerated: number | null; sentence: string }
interface DataReport { pool: string | null; kind: string; protection: string | null; survivedAtOnce: number | null;
  survivedOneAfterAnother: number | null; writtenGigabytes: number | null; promisedGigabytes: number | null;
  usableGigabytes: number | null; usableAfterFailuresGigabytes: number | null; sentence: string }
type Decided = 'plan' | 'default';
interface Derivation { title: string; result: string; formula: string; inputs: Array<DerivationInput>; source: string }
interface DerivationInput { name: string; value: string; origin: string }
interface DetectionTimes { silenceSeconds: number | null; decisionSeconds: number | null; fencingSeconds: number | null;
  totalSeconds: number | null; totalBand: Band; waitingSeconds: number | null; isolatedHostSeconds: number | null;
  formula: Derivation }
interface DomainLoss { domain: string; hosts: Array<string>; verdict: 'survives' | 'fails' | 'undecided'; priorities:
  Array<PriorityTimes>; restarts: Array<RestartTime>; leftOver: Array<string>; shed: Array<string>; notRestarted:
  Array<string>; neverStarts: string | null; predicted: Array<Home> }
interface DomainRestartPlan { failedDomain: string; hosts: Array<string>; verdict: 'survives' | 'fails' | 'undecided';
  votes: string; data: string; restarts: Array<Home>; moves: Array<Home>; shed: Array<string>; leftOver: Array<string>;
  predicted: Array<Home>; predictedBy: string | null }
interface EstimateAssumption { name: string; value: string; origin: 'entered' | 'default' | 'assumed' | 'calculated' }
interface EstimateHostFailure { restarts: boolean; downtime: Band | null }
interface EstimateLink { gigabitsPerSecond: number | null; downtime: Band | null; total: Band | null }
interface EstimateLive { outcome: 'converged' | 'slowed' | 'forced' | 'postCopy' | 'doesNotConverge' | 'unsupported';
  downtime: Band | null; total: Band | null; mattersMost: string | null; helps: Array<Help>; measureNext:
  EstimateMeasurement | null }
interface EstimateMeasurement { input: string; how: string; total: Band | null }
interface EstimateQuick { downtime: Band | null; total: Band | null }
interface EstimateReport { platform: string; platformVersion: string | null; basis: 'ownValues' | 'measurements' |
  'fewMeasurements' | 'documentation' | 'relatedPlatform'; memoryMib: number | null; linkGigabitsPerSecond: number |
  null; links: number; compressionRatioPercent: number | null; workload: string; live: EstimateLive; quick:
  EstimateQuick; hostFailure: EstimateHostFailure; linkSpeeds: Array<EstimateLink>; requiredLink: EstimateRequiredLink |
  null; memoryInUseMib: number | null; dirtyRateMegabytesPerSecond: number | null; workingSetMib: number | null;
  bootSeconds: number | null; diskCopyMib: number | null; diskWriteMegabytesPerSecond: number | null; workloads:
  Array<EstimateWorkload>; assumptions: Array<EstimateAssumption> }
interface EstimateRequiredLink { gigabitsPerSecond: number | null; wholeRangeGigabitsPerSecond: number | null;
  downtimeLimitSeconds: number | null; withDowntimeLimitGigabitsPerSecond: number | null; streams: number | null;
  withStreamsGigabitsPerSecond: number | null }
interface EstimateWorkload { workload: string; live: EstimateLive; quick: EstimateQuick; hostFailure:
  EstimateHostFailure; linkSpeeds: Array<EstimateLink>; requiredLink: EstimateRequiredLink | null; memoryInUseMib:
  number | null; dirtyRateMegabytesPerSecond: number | null; workingSetMib: number | null; bootSeconds: number | null;
  diskCopyMib: number | null; diskWriteMegabytesPerSecond: number | null }
interface Evacuation { seconds: number | null; moved: number | null; stay: number | null; longestDowntimeSeconds: number
  | null; sentMib: number | null }
interface ExportedFile { name: string; mediaType: string; text: string }
interface FailingSet { hosts: Array<string>; firstLeftOver: string | null; leftOver: Array<string>; leftOverMemoryMib:
  number | null; shortage: Shortage | null; reason: Reason | null }
interface FailoverCapacity { basis: string; placedByHeadroom: number; placement: Array<Home>; homelessReason: Reason |
  null; tolerated: number | null; levels: Array<Level>; countedOtherwise: Array<CountedOtherwise>; quorum: Quorum; data:
  DataReport | null; pools: Array<DataReport>; restartPlans: Array<RestartPlan> | null; domainRestartPlans:
  Array<DomainRestartPlan> | null }
interface FailoverCapacityAnswer { problems: Array<Problem>; answer: FailoverCapacity | null }
interface FigureTable { caption: string; heads: Array<string>; rows: Array<Array<string>> }
interface Figures { caption: string; heads: Array<string>; rows: Array<Array<string>> }
interface Frontier { failures: number; firstSize: VmSize; secondSize: VmSize; points: Array<Point> }
interface Growth { failures: number; percentPerMonth: number | null; monthsLookedAt: number; holdsUntil: Month | null;
  endsIn: Month | null; reason: Impossible | null; verifiedUntil: Month | null; status: string | null }
interface Headroom { vm: VmSize; atLeast: number; atMost: number; allPresentFit: boolean; reason: Impossible | null;
  platformLimit: PlatformLimit | null; withRestartCheck: number | null }
interface HeadroomError { name: string; message: string; code: string }
type Help = | { kind: 'fasterLinks'; fromGigabitsPerSecond: number | null } | { kind: 'longerDowntime'; fromSeconds:
  number | null } | { kind: 'compression'; fromRatioPercent: number | null } | { kind: 'slowerGuest'; toPercent: number
  | null } | { kind: 'postCopy'; downtimeSeconds: number | null; atRiskSeconds: number | null };
interface Home { vm: string; host: string | null }
interface HostDrain { host: string; live: Evacuation | null; quick: Evacuation }
interface HostLoss { host: string; verdict: 'survives' | 'fails' | 'undecided'; priorities: Array<PriorityTimes>;
  restarts: Array<RestartTime>; leftOver: Array<string>; shed: Array<string>; notRestarted: Array<string>; neverStarts:
  string | null; predicted: Array<Home> }
interface HostMemory { host: string; count: number; installedMib: number | null; reserveMib: InForceNumber; usableMib:
  number | null }
interface HostTimes { host: string; wave: number; startSeconds: number | null; emptySeconds: number | null;
  emptyingBand: Band; patchedSeconds: number | null; refilledSeconds: number | null }
interface HostToDrain { host: string; seconds: number | null; band: Band; atOnce: number; live: number; quick: number;
  shutDown: number; longestDowntimeSeconds: number | null; longestDowntimeBand: Band; toleratedMeanwhile: number | null
  }
interface HostsAtPrice { memoryMib: number | null; cores: number; hosts: number; priceEach: number }
interface HostsForDomain { faultDomain: string; hosts: number }
interface HostsOfClass { memoryMib: number | null; cores: number; enough: number | null; forFaultDomains:
  Array<HostsForDomain>; tooFew: number | null; reason: Impossible | null; lacksVotes: boolean }
interface HostsToBuy { failures: number; verdict: string; classes: Array<HostsOfClass>; cheapest: CheapestHosts | null;
  otherClasses: number | null; smallestHost: SmallestHost | null; status: string | null }
interface Impossible { hosts: Array<string>; reason: Reason }
interface InForceArrayOfString { value: Array<string>; origin: Decided; source: string | null; verified: boolean | null
  }
interface InForceBoolean { value: boolean; origin: Decided; source: string | null; verified: boolean | null }
interface InForceNullableBoolean { value: boolean | null; origin: Decided; source: string | null; verified: boolean |
  null }
interface InForceNullableNumber { value: number | null; origin: Decided; source: string | null; verified: boolean | null
  }
interface InForceNullableString { value: string | null; origin: Decided; source: string | null; verified: boolean | null
  }
interface InForceNullableUint32 { value: number | null; origin: Decided; source: string | null; verified: boolean | null
  }
interface InForceNumber { value: number | null; origin: Decided; source: string | null; verified: boolean | null }
interface InForceString { value: string; origin: Decided; source: string | null; verified: boolean | null }
interface InForceUint32 { value: number; origin: Decided; source: string | null; verified: boolean | null }
interface Level { failures: number; verdict: 'survives' | 'fails' | 'undecided'; room: string; votes: string; data:
  string; sets: number | null; tested: number | null; survived: number | null; failed: number | null;
  breaksAntiAffinity: boolean; worst: FailingSet | null }
type Live = | { outcome: 'converged'; totalSeconds: number | null; downtimeSeconds: number | null; rounds: number;
  sentMib: number | null; restMib: number | null } | { outcome: 'slowed'; totalSeconds: number | null; downtimeSeconds:
  number | null; rounds: number; sentMib: number | null; restMib: number | null; guestSpeedPercent: number | null } | {
  outcome: 'forced'; totalSeconds: number | null; downtimeSeconds: number | null; rounds: number; sentMib: number |
  null; restMib: number | null; limit: RoundLimit } | { outcome: 'postCopy'; totalSeconds: number | null;
  downtimeSeconds: number | null; sentMib: number | null; atRiskSeconds: number | null } | { outcome: 'doesNotConverge';
  stall: StallCause; neededMegabytesPerSecond: number | null; neededDowntimeLimitSeconds: number | null };
interface MemoryResults { basis: 'configured' | 'consumed'; configured: 'pass' | 'fail' | 'unconfirmed'; consumed:
  'pass' | 'fail' | 'unconfirmed' }
interface Migration { vms: Array<VmMigration>; hosts: Array<HostDrain> }
interface MigrationAnswer { problems: Array<Problem>; answer: Migration | null }
interface Month { month: number; vms: number | null }
interface Moves { verdict: string; steps: Array<Step>; withoutOrder: Array<Step>; movesAtLeast: number; proof:
  MovesProof | null; totalSeconds: number | null; longestDowntimeSeconds: number | null; longestBlackoutSeconds: number
  | null; refutation: Impossible | null }
type MovesProof = | { kind: 'notSafe' } | { kind: 'mending' } | { kind: 'room'; vm: string; places: number } | { kind:
  'tried'; placements: number | null };
interface NightStep { wave: number; vm: string; from: string; to: string; way: string; why: string | null; back:
  boolean; startSeconds: number | null; endSeconds: number | null; downtimeSeconds: number | null; sentMib: number |
  null }
interface OpenedCluster { cluster: string; kind: ClusterKind; name: string | null; datacenter: string | null; source:
  string | null; hosts: number; vms: number; plan: ResultPlan | null; problems: Array<Problem> }
interface OpenedClusters { problems: Array<Problem>; clusters: Array<OpenedCluster> }
type OpenedKind = 'link' | 'document' | 'ganeti' | 'hostList' | 'vmList' | 'hostAndVmLists';
interface OpenedText { kind: OpenedKind; plan: ResultPlan; problems: Array<Problem> }
interface Outages { detection: DetectionTimes; guestClusterSeconds: number | null; guestClusterBand: Band; worstHost:
  string | null; worstFormula: Derivation | null; losses: Array<HostLoss>; domainLosses: Array<DomainLoss> }
interface ParallelWaves { hostsAtOnce: number; totalSeconds: number | null }
interface PatchNight { totalSeconds: number | null; totalBand: Band; mattersMost: string | null; formula: Derivation;
  hostsAtOnce: number; fewestWaves: boolean; proved: boolean; toleratedMeanwhile: number | null; longestDowntimeSeconds:
  number | null; longestDowntimeBand: Band; away: Array<Away>; fallBack: Array<string>; sentMib: number | null;
  concurrency: Concurrency; otherUnit: string | null; waves: Array<WaveOfHosts>; hosts: Array<HostTimes>; steps:
  Array<NightStep>; drains: Array<HostToDrain>; window: PatchWindow | null; parallel: ParallelWaves | null }
interface PatchWindow { seconds: number | null; fits: boolean; fitsRange: boolean; windowsNeeded: number | null }
interface PlacedVm { vm: string; host: string }
interface Placement { failures: number; verdict: string; votes: string; data: string; placement: Array<Home> | null;
  spares: Array<string> | null; bySpareHostTheorem: boolean | null; refutation: Impossible | null; headroom: Headroom }
interface PlacementAnswer { problems: Array<Problem>; answer: Placement | null }
interface Platform { key: string; name: string }
interface PlatformLimit { kind: string; text: string }
interface Point { first: number; atLeast: number; atMost: number; reason: Impossible | null }
interface PoolSettings { name: InForceNullableString; kind: InForceString; protection: InForceString; drivesPerHost:
  InForceNullableUint32; driveGigabytes: InForceNullableNumber; hosts: InForceArrayOfString; usableGigabytes:
  InForceNullableNumber; fillPercent: InForceNumber; copiesApartBy: InForceString; place: InForceNullableString }
type PriceRow = | { kind: 'room'; room: Amount; multiplier: string } | { kind: 'count'; room: Amount; q: number;
  multiplier: string } | { kind: 'exclusion'; antiAffinity: string; multiplier: string };
interface PricedHosts { hosts: Array<string>; mostPoints: number | null; rows: Array<PriceRow> | null }
interface PricedSize { vm: string | null; count: number; points: number | null }
interface PriorityTimes { priority: 'high' | 'medium' | 'low' | 'no-auto-start'; vms: number; firstSeconds: number |
  null; medianSeconds: number | null; lastSeconds: number | null; firstBand: Band; medianBand: Band; lastBand: Band }
interface Problem { code: string; severity: string; place: ProblemPlace; cause: string; action: string }
type ProblemPlace = | { kind: 'plan' } | { kind: 'field'; field: string; label: string } | { kind: 'host'; index:
  number; name: string | null; field: string; label: string } | { kind: 'vm'; index: number; name: string | null; field:
  string; label: string } | { kind: 'pool'; index: number; name: string | null; field: string; label: string } | { kind:
  'service'; index: number; name: string | null; field: string; label: string } | { kind: 'row'; row: number } | { kind:
  'text' };
interface Quick { downtimeSeconds: number | null; writeSeconds: number | null; readSeconds: number | null; fixedSeconds:
  number | null; stateMib: number | null }
interface Quorum { votes: number | null; needed: number | null; survivedAtOnce: number | null; survivedOneAfterAnother:
  number | null; survivedIfWitnessElsewhere: number | null; oneSurvivedWithoutWitness: boolean; sentence: string }
type Reason = | { kind: 'fitsNowhere'; vm: string | null; shortage: Shortage | null } | { kind: 'sum'; needed: Amount;
  room: Amount; hosts: Array<string> | null } | { kind: 'exclusion'; antiAffinity: string; members: number;
  possibleHosts: number } | { kind: 'prices'; neededPoints: number | null; possiblePoints: number | null; pointUnit:
  string; sizes: Array<PricedSize>; hostClasses: Array<PricedHosts> } | { kind: 'noPlacement'; steps: number | null } |
  { kind: 'noRestart'; steps: number | null } | { kind: 'exhausted'; steps: number | null };
interface RecommendedAction { steps: Array<string>; status: string; headline: string; changes: Array<ClusterChange>;
  optional: boolean }
interface Report { format: 'headroom-report'; version: 1; name: string; platform: Platform; policy: ReportPolicy;
  network: ReportNetwork; storage: ReportStorage; pools: Array<PoolSettings>; operations: ReportOperations; hosts:
  Array<HostMemory>; problems: Array<Problem>; answers: Sections | null; hostsNeeded: Array<HostsToBuy> }
interface ReportNetwork { linkGigabitsPerSecond: InForceNumber; links: InForceUint32; mtuBytes: InForceUint32;
  sharePercent: InForceNumber; concurrent: InForceUint32; vmPorts: InForceNullableUint32; vlan: InForceBoolean;
  transport: InForceString; streams: InForceUint32; streamLimitGigabitsPerSecond: InForceNullableNumber;
  bandwidthCapMegabytesPerSecond: InForceNullableNumber; compressionRatioPercent: InForceNumber;
  compressionMegabytesPerSecond: InForceNumber; deltaRatioPercent: InForceNumber; method: InForceString;
  downtimeLimitSeconds: InForceNullableNumber; slowsGuest: InForceBoolean; setupSeconds: InForceNumber; resumeSeconds:
  InForceNumber; changeoverSeconds: InForceNumber; guestTickSeconds: InForceNumber; emptyPageNanoseconds: InForceUint32;
  siteSeconds: InForceNullableNumber; siteGigabitsPerSecond: InForceNullableNumber; ports: InForceArrayOfString }
interface ReportOperations { patchesPerYear: InForceUint32; patchMinutes: InForceUint32; hostsAtOnce: InForceUint32;
  hostMtbfHours: InForceUint32; repairHours: InForceUint32; startsAtOnce: InForceUint32; bootStoragePercent:
  InForceNumber; bootReadMib: InForceNumber; storageReadMegabytesPerSecond: InForceNumber; crossSubnet: InForceBoolean;
  applicationSeconds: InForceUint32; resiliencyLevel: InForceString; resiliencySeconds: InForceUint32;
  guestPatchesPerYear: InForceUint32; guestPatchMinutes: InForceUint32; guestMtbfHours: InForceUint32;
  loadBalancerSeconds: InForceUint32; detectionSeconds: InForceNullableUint32; windowMinutes: InForceNullableUint32 }
interface ReportPolicy { tolerate: InForceUint32; vcpusPerCore: InForceNullableNumber; memoryReservePercent:
  InForceNumber; memoryOvercommitPercent: InForceNumber; dynamicMemory: InForceString; vmOverheadMib:
  InForceNullableNumber; countStopped: InForceBoolean; antiAffinityIsHard: InForceBoolean; vmsPerHost:
  InForceNullableUint32; failureOrder: InForceString; afterFailure: InForceString; failureUnit: InForceString; shed:
  InForceString; searchBudget: InForceString; quorum: InForceString; witness: InForceString; witnessPlace:
  InForceNullableString; targetPercent: InForceNullableNumber; processorCompatibility: InForceNullableBoolean;
  haEnabled: InForceBoolean; cpuLoadMhz: InForceNullableNumber; cpuLoadVcpus: InForceNullableUint32; cpuLoadIsPeak:
  InForceNullableBoolean; cpuLoadVmSumMhz: InForceNullableNumber; cpuTargetPercent: InForceNullableNumber;
  reservedCores: InForceNullableUint32; vcpusPerCoreTarget: InForceNullableNumber; manager: InForceNullableString;
  scheduler: InForceString; memoryBasis: InForceString; twoNode: InForceBoolean }
interface ReportReadiness { checks: Array<CheckResult>; services: Array<ServiceTimes> }
interface ReportStorage { writeMegabytesPerSecond: InForceNumber; readMegabytesPerSecond: InForceNumber;
  driveLetterPerVm: InForceBoolean; name: InForceNullableString; kind: InForceString; protection: InForceString;
  drivesPerHost: InForceNullableUint32; driveGigabytes: InForceNullableNumber; rawGigabytes: InForceNullableNumber;
  cacheGigabytes: InForceNullableNumber; usableGigabytes: InForceNullableNumber; fillPercent: InForceNumber;
  copiesApartBy: InForceString; place: InForceNullableString; writtenMegabytesPerSecond: InForceNumber;
  replicationSeconds: InForceUint32; dataReductionPercent: InForceNullableNumber; countProvisioned:
  InForceNullableBoolean }
interface RestartPlan { failedHost: string; verdict: 'survives' | 'fails' | 'undecided'; votes: string; data: string;
  restarts: Array<Home>; moves: Array<Home>; shed: Array<string>; leftOver: Array<string>; predicted: Array<Home>;
  predictedBy: string | null }
interface RestartTime { vm: string; host: string; priority: 'high' | 'medium' | 'low' | 'no-auto-start'; beginsSeconds:
  number | null; answersSeconds: number | null; answersBand: Band }
type RoundLimit = | { rounds: number } | { sentTimesMemory: number } | { raisedDowntimeSeconds: number | null } |
  'stoppedFirst';
interface RuleResult { key: string; name: string; ofThisPlatform: boolean; says: string; yesUpTo: number | null;
  judgement: string; why: string | null; figures: Array<FigureTable>; assumptions: Array<string>; guarantee: string;
  source: string }
interface Rules { failures: number; hosts: number; headline: string; rules: Array<RuleResult> }
interface Sections { summary: Summary; failoverCapacity: FailoverCapacity; migration: Migration; placement: Placement;
  moves: Moves | null; advice: Advice | null; readiness: ReportReadiness | null; rules: Rules | null; patchNight:
  PatchNight | null; outages: Outages | null; year: Year | null }
interface ServiceTimes { name: string; nodes: number; needed: number; goesOnAfter: number; stopsWith: string | null;
  times: Array<TimesAway>; siteLoss: string; siteLossBand: Band | null; lostSeconds: number | null }
interface Shortage { missing: Amount; onHost: string }
interface Sizing { format: 'headroom-sizing'; version: number; headline: string; vms: number; memoryMib: number | null;
  vcpus: number | null; tolerate: number; results: Array<SizingResult>; assumptions: Array<string>; diskGigabytes:
  number | null; warnings: Array<string> }
interface SizingLine { item: string; memoryMib: number | null; vcpus: number | null; cpuLoadMhz: number | null;
  rawGigabytes: number | null }
interface SizingNeed { constraint: string; hosts: number | null; reason: string }
interface SizingResult { platform: Platform; hostMemoryMib: number | null; hostCores: number; hosts: number | null;
  clusters: number | null; limitedBy: 'memory' | 'cpu' | 'restart' | 'quorum' | 'storage' | 'rules' | 'platform-limit' |
  'minimum' | null; oneFewer: string | null; memoryUtilizationPercent: number | null; vcpusPerCore: number | null;
  licensedCores: number | null; scheduler: string | null; needsWitness: boolean; platformVersion: string | null;
  hostClockMhz: number | null; hostDrives: number | null; hostDriveGigabytes: number | null; summary: SizingSummary |
  null; undecided: boolean; bareMinimumHosts: number | null; cpuLoadPercent: number | null; storage: SizingStorage |
  null; cost: number | null; needs: Array<SizingNeed>; breakdown: Array<SizingLine>; settings: Array<SizingSetting>;
  explanation: Array<string>; plans: Array<ResultPlan>; problem: Problem | null }
interface SizingSetting { label: string; value: string; source: string }
interface SizingStorage { kind: string; protection: string | null; rawGigabytesPerHost: number | null;
  externalGigabytes: number | null }
interface SizingSummary { status: 'not-safe' | 'unconfirmed' | 'tight' | 'safe' | 'not-applicable'; headline: string;
  checks: Array<SummaryCheck> }
interface SmallestHost { cores: number; enoughMib: number | null; tooLittleMib: number | null; noMemoryIsEnough:
  boolean; reason: Impossible | null }
type StallCause = | { kind: 'noGoodput' } | { kind: 'changesFasterThanSent'; changedMib: number | null; permittedMib:
  number | null } | { kind: 'tooSlow'; rounds: number; restMib: number | null };
interface Step { vms: Array<string>; from: string; to: string; way: string; seconds: number | null; downtimeSeconds:
  number | null; blackoutSeconds: number | null }
interface Summary { status: 'not-safe' | 'unconfirmed' | 'tight' | 'safe' | 'not-applicable'; headline: string; checks:
  Array<SummaryCheck>; memory: MemoryResults | null; failuresTolerated: number | null; headroom?: SummaryHeadroom | null
  }
interface SummaryCheck { check: 'capacity' | 'restart' | 'quorum' | 'storage' | 'rules' | 'ha' | 'cpu' | 'inventory';
  state: 'pass' | 'fail' | 'unconfirmed' | 'assumed' | 'not-applicable'; reason: string }
interface SummaryHeadroom { vms: number; memoryMib: number | null; vcpus: number; overBudget: boolean; changes:
  Array<ClusterChange> }
interface TimesAway { takeover: string; isInForce: boolean; guestPatch: Band; guestCrash: Band; hostPatch: Band;
  stopsForPatch: boolean; hostFailure: Band | null; neverStarts: string | null; inAYear: Band; withReplicaSeconds:
  number | null; siteLoss: string; siteLossBand: Band | null; lostSeconds: number | null }
interface Tried { atOnce: number; totalSeconds: number | null; savedMoves: number }
interface Unplanned { outageSeconds: number | null; detectionSeconds: number | null; startUpSeconds: number | null;
  bootSeconds: number | null }
interface VmMigration { vm: string; count: number; quick: Quick | null; quickObstacle: string | null; live: Live | null;
  unplanned: Unplanned | null; bands: Bands }
interface VmSize { memoryMib: number | null; vcpus: number }
interface WaveOfHosts { hosts: Array<string>; toleratedMeanwhile: number | null; otherMayFail: boolean | null; proof:
  string; reason: Impossible | null; breaksAntiAffinity: boolean; finding: string | null }
interface WhatIfResult { format: string; version: number; possible: boolean; answer: 'yes' | 'yes-if' | 'no' |
  'unconfirmed'; headline: string; before: Summary; after: Summary; statusDuringReboot: string | null; restarted:
  Array<PlacedVm>; steps: Array<WhatIfStep>; added: Array<PlacedVm>; shutDown: Array<string>; script: string | null;
  plan: ResultPlan }
interface WhatIfStep { action: 'migrate' | 'move-with-downtime' | 'start'; vms: Array<string>; from: string | null; to:
  string; seconds: number | null }
interface Year { methods: Array<YearByMethod>; failureUnits: number; tolerated: number | null; chanceBeyond: number |
  null; chanceBeyondLow: number | null; chanceBeyondHigh: number | null; chanceFormula: Derivation; meanRestartSeconds:
  number | null; meanRestartBand: Band | null }
interface YearByMethod { method: string; unknownBecause: string | null; plannedSeconds: number | null; unplannedSeconds:
  number | null; availabilityPercent: number | null; nines: number | null; plannedBand: Band | null; unplannedBand: Band
  | null; availabilityLowPercent: number | null; availabilityHighPercent: number | null; ninesLow: number | null;
  ninesHigh: number | null; clusterBand: Band | null; guestPatchesBand: Band | null; guestCrashesBand: Band | null;
  formulas: Array<Derivation> }
