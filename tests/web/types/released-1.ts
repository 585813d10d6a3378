// The type names and fields of release 1. Type-checked only, never run.
export type {
  Advice, AfterFailure, Amount, Answers, Band, Derivation, DynamicMemory, DynamicMemoryCount, Evacuation, ExportKind,
  ExportedFile, FailingSet, FailoverCapacity, FailureOrder, FailureUnit, Frontier, FrontierPoint, Growth, Headroom,
  HeadroomError, Home, Host, HostDrain, HostLoss, HostTimes, HostToDrain, HostsOfClass, HostsToBuy, Impossible,
  InForce, Level, LiveFigures, LiveMigration, Migration, MigrationHelp, MigrationMethod, Month, MoveStep, Moves,
  MovesProof, NetworkInForce, NightStep, OpenedText, OperationsInForce, Outages, Part, PatchNight, Placement,
  PlanDocument, PlanNetwork, PlanOperations, PlanPolicy, PlanStorage, PolicyInForce, PriceRow, PricedHosts,
  PricedSize, PriorityTimes, Problem, Quantity, QuickMigration, Quorum, QuorumRule, Reason, Report, ReportOptions,
  RestartPlan, RestartPriority, RestartTime, RuleFigures, RuleResult, Rules, SearchBudget, Shed, Shortage,
  SmallestHost, StorageInForce, Transport, Unplanned, Verdict, Vm, VmBands, VmMigration, VmSize, WaveOfHosts, Witness,
  Workload, Year, YearByMethod,
} from 'headroom';

import type {
  Answers, Evacuation, FailoverCapacity, FrontierPoint, HostDrain, InForce, LiveFigures, Migration, MigrationHelp,
  MigrationMethod, MoveStep, NetworkInForce, OperationsInForce, Part, PlanDocument, PolicyInForce, Quantity,
  QuickMigration, Report, RestartPriority, RuleFigures, StorageInForce, Verdict, VmBands, VmMigration,
} from 'headroom';
import { failoverCapacity, migrationTimes } from 'headroom';

export const answers = (report: Report): Answers | null => report.answers;
export const hosts = (all: Answers): HostDrain[] => all.migration.hosts;
export const drains = (host: HostDrain): [string, Evacuation | null, Evacuation] => [host.host, host.live, host.quick];
export const drain = (one: Evacuation): Quantity[] => [one.seconds, one.moved, one.stay, one.longestDowntimeSeconds, one.sentMib];
export const longest = (all: Answers): Quantity | undefined => all.moves?.longestBlackoutSeconds;
export const steps = (all: Answers): MoveStep[] => [...(all.moves?.steps ?? []), ...(all.moves?.withoutOrder ?? [])];
export const blackout = (step: MoveStep): Quantity => step.blackoutSeconds;

export const verdicts = (all: Answers): Verdict[] =>
  [...all.failoverCapacity.levels, ...(all.failoverCapacity.restartPlans ?? []), ...(all.outages?.losses ?? [])].map((one) => one.verdict);
export const priorities = (all: Answers): RestartPriority[] | undefined =>
  all.outages?.losses.flatMap((loss) => [...loss.priorities, ...loss.restarts].map((one) => one.priority));
export const points = (all: Answers): FrontierPoint[] | undefined => all.advice?.frontier?.points;
export const figures = (all: Answers): RuleFigures[] | undefined => all.rules?.rules.flatMap((rule) => rule.figures);

export const times = (vm: VmMigration): [QuickMigration | null, VmBands, MigrationHelp[]] => [vm.quick, vm.bands, vm.bands.helps];
export const converged = (vm: VmMigration): LiveFigures | null => (vm.live?.outcome === 'converged' ? vm.live : null);

export const settings = (report: Report): [PolicyInForce, NetworkInForce, StorageInForce, OperationsInForce] =>
  [report.policy, report.network, report.storage, report.operations];
export const tolerate = (policy: PolicyInForce): InForce<number> => policy.tolerate;
export const method: MigrationMethod = 'post-copy';
export const parts = (plan: PlanDocument): [Part<FailoverCapacity>, Part<Migration>] => [failoverCapacity(plan), migrationTimes(plan)];

// @ts-expect-error There are three verdicts.
export const wrong: Verdict = 'maybe';
