//! Every public path of release 2, from its rustdoc JSON. This list is frozen.

paths! {
    headroom { advice assess audit base chart cluster format migration model outage packing placement proof
        readiness report rules settings survival units validate }
    headroom::advice { At Enclosed Frontier Growth Mix Next Purchases SmallestHost Tried Worth balance change
        enclose frontier growth growth_otherwise hosts hosts_to_buy is_new moves next off purchases smallest start
        worth }
    headroom::advice::balance { Balance LEVELS Level balance }
    headroom::advice::change { is_new places sites_of_new tolerating vms_alone with_hosts with_hosts_in with_vms }
    headroom::advice::enclose { At Enclosed }
    headroom::advice::frontier { Frontier Point frontier }
    headroom::advice::growth { Growth MOST_MONTHS Otherwise further_vms grown growth growth_otherwise }
    headroom::advice::hosts { ClassPurchase Purchases hosts_needed hosts_to_buy purchases }
    headroom::advice::moves { Advice Move MoveMethod MoveTime Moves Proof fewest_moves move_times moves_towards }
    headroom::advice::next { Action Bought Lack Mend Moved Next Outlook Step mend next next_while_found outlook step
        }
    headroom::advice::next::mend { Mend }
    headroom::advice::next::outlook { Lack Outlook }
    headroom::advice::next::step { Bought Cost Moved Step }
    headroom::advice::off { Off off }
    headroom::advice::smallest { STEP SmallestHost }
    headroom::advice::start { MOST_STARS Start Starts starts }
    headroom::advice::worth { Amount Amounts Edition Level Windows Worth hypervisor_cores of_all_hosts plays_all
        protection windows windows_cores worth }
    headroom::assess { Answers Assessment Basis FailureOutcome Refined assess assess_loss blocking_rules variants }
    headroom::assess::blocking_rules { Blame VmRule }
    headroom::assess::variants { Count Variant }
    headroom::audit { Claimed Violation completed moves outcome placement planned restarts withheld }
    headroom::base { Status explain form_text problem sorting words }
    headroom::base::explain { Explanation Input }
    headroom::base::form_text { Holder disk_text disks doubt_about_memory names places }
    headroom::base::problem { Code Place Problem Severity }
    headroom::base::sorting { sort_by sort_by_key }
    headroom::base::words { are capitalised counted list verb vms }
    headroom::chart { Drawing FULL Logarithmic Tick at bars cells count_ticks curves drawing frontier hosts levels
        memory_ticks ranges reading runway time_ticks }
    headroom::chart::bars { Bars Span }
    headroom::chart::cells { Cell cells heads }
    headroom::chart::curves { Curves SPEEDS curves }
    headroom::chart::drawing { BAR Drawing GAP LEAST Mark Row Shape Tone legend part path }
    headroom::chart::frontier { frontier }
    headroom::chart::hosts { BarState HostBar HostChart hosts units_on }
    headroom::chart::levels { Survived empty level }
    headroom::chart::ranges { Bar ranges }
    headroom::chart::reading { Direction Place }
    headroom::chart::runway { Room runway }
    headroom::cluster { AfterFailure Apart Ballot Claim Cluster Dimension ExclusionGroup FailureOrder FailureUnit
        Holder Host HostIndex HostSet Kind KindIndex Placement Planned Priority Rooms Size Stands Storage Unit
        UnitIndex Vm VmIndex Voters VotingUnit sizing }
    headroom::cluster::sizing { HostRoom counts explain_host_room host_capacity host_room restart_demand
        restart_memory running_memory vm_demand vm_overhead }
    headroom::format { code document export import limits link logs module plans report settings }
    headroom::format::code { AMBIGUOUS_NUMBER AMBIGUOUS_TABLE ASSUMED_CORES ASSUMED_HA ASSUMED_PLATFORM ASSUMED_UNIT
        BAD_NAME CHARACTER_ENCODING CLUSTER_SAYS CONTRADICTING_FIELDS DAMAGED_LINK DOUBTFUL_HOST DOUBTFUL_INPUT
        DOUBTFUL_TOTAL DUPLICATE_NAME EMPTY EMPTY_CELL FOREIGN_JSON GANETI_FIELD GANETI_FORTHCOMING
        GANETI_FREE_TOO_LARGE GANETI_LOCAL_DISKS GANETI_NOT_BALANCED GANETI_NO_SECONDARY GANETI_OFFLINE
        GANETI_SAME_NODES GANETI_SEVERAL_GROUPS GANETI_SEVERAL_TAGS GANETI_SOFT_RATIO GANETI_UNACCOUNTED
        GANETI_UNKNOWN_GROUP GANETI_UNKNOWN_NODE HA_IS_OFF IGNORED_COLUMNS INCOMPLETE LEFT_OUT_ROWS LOCAL_STORAGE
        LONGER_ROWS LOST_MEANING MISSING_COLUMN MORE_PROBLEMS NEWER_DOCUMENT NEWER_LINK NOTHING_CHOSEN NOT_A_LINK
        NO_ROWS OFFLINE_HOSTS OPEN_QUOTE OVERSIZED_LINK OVERSIZED_WORKBOOK PHYSICAL_SERVERS RULE_NOT_TAKEN
        SEVERAL_CLUSTERS SEVERAL_DOMAINS SEVERAL_IN_NAME TOO_LARGE TOO_MANY_ROWS TRUNCATED_LINK UNCLEAR_CLUSTERS
        UNKNOWN_KIND UNKNOWN_PLATFORM UNKNOWN_SIZE UNLISTED_HOST UNLISTED_NODE UNREADABLE_CELL UNREADABLE_DOCUMENT
        UNREADABLE_FILE UNREADABLE_INPUT UNREADABLE_OPTIONS UNREADABLE_WORKBOOK UNREAD_LIST }
    headroom::format::document { FORMAT VERSION decode encode encode_compact from_value names_its_format platform
        schema serializable to_value }
    headroom::format::export { Exported KINDS commands csv csv_row exported fleet_csv fleet_markdown markdown
        placement_csv restarts_csv why_none }
    headroom::format::export::commands { Mode Script VmMove commands ending }
    headroom::format::import { Choice Cluster ClusterKind ClusterOpened Content Controls DecodedText Each File
        Gathered HostsFrom Input Kind Lists Opened Options Preview Progress Row Sheet Sources Wanted csv decode_text
        detect_and_open detect_and_open_each detect_and_open_text each_in each_of formats_described ganeti gather
        gather_telling leaves_rows_out may_be_titles open open_each own_part places_read plans_in preview }
    headroom::format::import::csv { read }
    headroom::format::import::ganeti { looks_like open }
    headroom::format::limits { CELL_BYTES COLUMNS DOCUMENT_BYTES DOCUMENT_TEXT_BYTES HOSTS IMPORT_BYTES LINK_BYTES
        NAME_CHARACTERS PROBLEMS ROWS SHARED_TEXT_BYTES SHEETS SHEETS_BYTES WORKBOOK_BYTES }
    headroom::format::link { decode encode inventory looks_like_link without_names }
    headroom::format::link::inventory { decode encode is_one }
    headroom::format::logs { migrations }
    headroom::format::module { schema }
    headroom::format::plans { Kind decode encode }
    headroom::format::report { Advice Amount CheckResult ClusterOfInventory ClusterReport Clusters Decided Effort
        FORMAT FailoverCapacity HostMemory HostsToBuy Impossible InForce Live Migration Moves MovesProof Network
        Number Opened OpenedCluster OpenedClusters Operations Options Outages Part PatchNight Placement Platform
        Policy PriceRow PricedHosts PricedSize Problem ProblemPlace Readiness Reason Report RoundLimit Rules
        Sections ServiceTimes Shortage StallCause Step Storage TimesAway VERSION Year advice assess assessment bands
        clusters failover_capacity fleet migration migration_times moves night of opened opened_clusters outage
        placement problems rules schema to_json }
    headroom::format::report::advice { Advice Answered CheapestHosts Figures Frontier Growth HostsAtPrice
        HostsForDomain HostsOfClass HostsToBuy Month Point SmallestHost }
    headroom::format::report::bands { Band Bands Help }
    headroom::format::report::clusters { ClusterOfInventory ClusterReport Clusters FORMAT }
    headroom::format::report::fleet { row row_of }
    headroom::format::report::migration { Migration Quick Unplanned VmMigration }
    headroom::format::report::moves { Moves MovesProof Step }
    headroom::format::report::night { Away Concurrency HostTimes HostToDrain NightStep PatchNight Tried WaveOfHosts
        }
    headroom::format::report::outage { Derivation DerivationInput DetectionTimes DomainLoss HostLoss Outages
        PriorityTimes RestartTime Restarts Year YearByMethod }
    headroom::format::report::placement { Headroom Placement VmSize }
    headroom::format::report::rules { FigureTable RuleResult Rules }
    headroom::format::settings { ABOUT AS_EACH_IS Chooser DEFAULT FIND Fieldset Form Input NextForm VMS step }
    headroom::migration { Detection Environment GuestFailover Obstacle Outage Outcome Point Quick START_UP StaysDown
        VmInputs VmTimes band boot dirtying explain goodput help learned migration_times precopy quick range restart
        schedule stop_rules sweep }
    headroom::migration::band { Away Band Bands Case Live Range Unsure drained live matters_most quick }
    headroom::migration::dirtying { Pattern Writer }
    headroom::migration::explain { live quick }
    headroom::migration::goodput { alone efficiency efficiency_of shared together uncapped }
    headroom::migration::help { Change changes }
    headroom::migration::learned { Learned Logged group_with learn named total }
    headroom::migration::precopy { Limit MOST_ROUNDS Migration Outcome Remedy Rest Round SLOWED_RATE Stall
        StallReason Times outcome remedy rounds }
    headroom::migration::quick { Obstacle Quick }
    headroom::migration::schedule { Doubt HostSchedule Lane Limits MOST_AT_ONCE PatchNight Schedule Short Step Stuck
        Trial Wave Way WhyDown WhyQuick bands drain_each drain_host explain no_room_elsewhere patch_night
        stuck_without_return survives_one_more weakest_moment }
    headroom::migration::schedule::bands { Bands drains emptying matters_most night }
    headroom::migration::stop_rules { KNOWN_RULES KnownRule Under }
    headroom::model { AfterFailure Costs Disk DynamicMemoryCount FailoverPolicy FailureOrder FailureUnit HostGroup
        HostState MigrationMethod MigrationNetwork Numbering Operations Plan Platform PlatformId Pool PortRole Ports
        Power Priority ProbeVm Protection QuorumRule Readiness Resiliency SearchBudget Service SharedDisk
        SharedStorage Shed StorageKind Takeover Team Transport VmGroup VmMemory VmOverhead Witness WitnessPlace
        Workload WorkloadProfile WritePattern accepted bounds fresh_name member_called member_name platform }
    headroom::model::bounds { MOST_CPUS MOST_HOSTS MOST_HOST_MEMORY MOST_POOLS MOST_SERVICES MOST_VMS MOST_VM_MEMORY
        }
    headroom::model::platform { Arrival Details Each Fact Failover Heartbeats HostReserve Isolation LicensedCores
        LiveFixed MigrationLoop MoveTool OtherKinds OverheadFormula Platform PlatformId Rising RunningVcpus
        SavedState Sizes Steps StopRule Streams Tunnel }
    headroom::outage { Class Restarted Timeline availability explain of_sites service storm tail timeline timelines
        worst }
    headroom::outage::availability { Method MethodYear NoYear YEAR Year allowed_downtime availability chance nines
        share_beyond year }
    headroom::outage::explain { last unplanned }
    headroom::outage::service { Alternative CALLED ServiceAnswer SiteLoss Times crowded has_rule parted services
        until_noticed until_restarted }
    headroom::outage::storm { Boot NeverStarts Shared Started start }
    headroom::outage::tail { chance chance_beyond share_beyond }
    headroom::outage::timeline { Class Restarted Timeline of_sites timelines worst }
    headroom::packing { Fit Lot Need Order Packing Put Ranks Weights assign bounds exact fitting into_lots pack
        portfolio prices }
    headroom::packing::bounds { Reason Shortage nearest_shortage refute }
    headroom::packing::exact { Accept Found search search_for }
    headroom::packing::fitting { Fitted fit }
    headroom::packing::portfolio { Portfolio }
    headroom::packing::prices { Ground PriceProof PricedClass PricedKind Row }
    headroom::placement { Answer Headroom Refutation all_lots first_refuted headroom joined plan
        refute_all_placements }
    headroom::placement::headroom { Headroom headroom }
    headroom::proof { Formula Question derivation refutation }
    headroom::readiness { Check Finding Level Look Seen Severity State readiness speed_for_disks unknown_codes }
    headroom::report { FEW_ROWS HeadroomText Loss PointTable VerdictText WITH_PLANNED advice beside blocks compare
        explain failure fleet headroom hosts input levels migration moves operations pairs placement platform
        point_table probe quorum readiness reason refutation refutation_proof restart_proof restarts rules services
        settings storage summary title verdict words }
    headroom::report::advice { ASKED_APART advice all effect frontier growth hosts needed next next_with_parts
        runway topics }
    headroom::report::blocks { AdviceText Block Cell Details Row Table }
    headroom::report::compare { compare }
    headroom::report::explain { about failover_capacity more_vms restart_shortage }
    headroom::report::failure { FailureText failure left_over_memory }
    headroom::report::fleet { Fleet FleetCluster HEADS }
    headroom::report::hosts { bar kept load vcpus_per_core }
    headroom::report::input { InputPlace }
    headroom::report::levels { Chip before_any_failure chip down drawing sentence share takeaway worst_set }
    headroom::report::migration { between curves_takeaway drawing emptying find_out learned likely outcome picture
        slowest takeaway time_cell times typical_workload with_range }
    headroom::report::migration::find_out { command }
    headroom::report::migration::learned { learned }
    headroom::report::migration::times { times_with_ranges }
    headroom::report::moves { MoveRow MovesText moves }
    headroom::report::operations { COLUMNS TOPICS night operations other_may_fail outage rows stops year }
    headroom::report::pairs { MOST_HOSTS Matrix PairLoss }
    headroom::report::placement { Move PlacementRow PlacementText basis moves placement table }
    headroom::report::platform { FactText differences differing facts }
    headroom::report::quorum { sentence }
    headroom::report::readiness { readiness }
    headroom::report::restarts { RestartRow in_words table }
    headroom::report::rules { COLUMNS comparison domains figures headline judgement rules says why word }
    headroom::report::services { services }
    headroom::report::settings { SettingText settings }
    headroom::report::storage { of_pool sentence storage }
    headroom::report::summary { Section proof_of_limit proof_of_none summary }
    headroom::report::words { amount exact_memory hosts memory named sets units_down vms_of }
    headroom::rules { Agreement Compared Figure FigureTable Guarantee Proof RULES Rule RuleAnswer RuleOptions
        RuleView Says Why compare compare_with hosts_to_lose judge judge_about power_off says_about }
    headroom::rules::power_off { most_off most_off_on }
    headroom::settings { COSTS CostsInForce Effort HasSettings NETWORK NetworkInForce OPERATIONS OperationsInForce
        Origin POLICY PolicyInForce STORAGE Setting StorageInForce choices costs fields growth host label pool ports
        priors processors ranges service value vm workload }
    headroom::settings::choices { Choice }
    headroom::settings::costs { COSTS CostsInForce host_watts idle_watts outage_hour }
    headroom::settings::fields { Field }
    headroom::settings::growth { GROWTH }
    headroom::settings::host { HOST host_reserve }
    headroom::settings::pool { POOL PoolInForce }
    headroom::settings::ports { GuestPorts read text told_link_speed }
    headroom::settings::priors { INPUTS JUST_STARTED Mark PRIORS Prior Unsure prior }
    headroom::settings::processors { Alike alike class has_open_processor of_other_vendor processors serves vendor }
    headroom::settings::ranges { Case DRAWS Range Unsure }
    headroom::settings::service { SERVICE ServiceInForce USUAL_REPLICA can_replicate groups has_stand_ins
        has_supported_disk has_wrong_disk keeps_data knows_clusters replica restarts_from_copy supported_disks }
    headroom::settings::value { AsValue Kind NO_YES Value Word }
    headroom::settings::vm { VM }
    headroom::settings::workload { WorkloadInForce memory_in_use }
    headroom::survival { Cause Effort FailingSet FailureOutcome Fate Footing Ground LeftOver Level Restart Restarts
        ShedVms Situation Standing Verdict deeper failing_set level levels quorum restart situation storage test }
    headroom::survival::deeper { count count_small next put }
    headroom::survival::quorum { Chance Loss Quorum Remedy Tally Voting survivors_needed }
    headroom::survival::restart { LeftOver Restart Restarts restarting_lots test }
    headroom::survival::situation { Places Situation }
    headroom::survival::storage { Data Pool Scheme scheme }
    headroom::survival::storage::scheme { Scheme is_of_two_racks scheme_of }
    headroom::units { BitRate ByteRate CpuRatio DiskSpace Megahertz Memory Percent QuantityError bare_memory count
        duration exact_memory parse_bit_rate parse_byte_rate parse_count parse_cpu_ratio parse_disk_space
        parse_megahertz parse_memory parse_percent seconds significant }
    headroom::validate { Checked NO_HOST check }
}

#[cfg(feature = "js")]
paths! {
    headroom::js { assess decode_link encode_link export_file failover_capacity migration_times open_clusters
        open_text placement platform_differences }
}

// An import succeeds if either a module or a function has the name, so these functions are named again.
const _: () = {
    let _ = headroom::advice::frontier;
    let _ = headroom::advice::growth;
    let _ = headroom::advice::next;
    let _ = headroom::advice::worth;
    let _ = headroom::format::report::placement;
    let _ = headroom::placement::headroom;
};

// The fields, variants and associated items of each type, except generic ones.
members! {
    headroom::advice::At { [number tried] [] [] }
    headroom::advice::Enclosed { [first below above] [] [is_exact first_possible] }
    headroom::advice::Frontier { [failures first second points] [] [plan_at] }
    headroom::advice::Growth { [failures per_month vms most months] [] [vms_in] }
    headroom::advice::Mix { [hosts price is_cheapest] [] [] }
    headroom::advice::Next { [now actions] [] [] }
    headroom::advice::Purchases { [failures now has_no_host classes in_new_places cheapest other_classes supported
        smallest] [] [holds_now advised] }
    headroom::advice::SmallestHost { [like steps most] [] [memory is_impossible] }
    headroom::advice::Tried { [cluster answer domains sites] [] [standing has_room_for_disks has_disk_space
        lacks_only_disk_space] }
    headroom::advice::Worth { [asked levels] [] [cheapest] }
    headroom::advice::balance::Balance { [cluster fullest fullest_in uncounted emptiest levels] [] [] }
    headroom::advice::balance::Level { [percent above left moves survives plan] [] [] }
    headroom::advice::frontier::Point { [first at_least at_most found base] [] [] }
    headroom::advice::growth::Otherwise { [failures one_more] [] [] }
    headroom::advice::hosts::ClassPurchase { [like most hosts] [] [] }
    headroom::advice::moves::Advice { [] [NotKnown Safe Moves Impossible NotFound] [] }
    headroom::advice::moves::Move { [unit from to time] [] [] }
    headroom::advice::moves::MoveMethod { [] [Live Quick Start Restart Unknown] [] }
    headroom::advice::moves::MoveTime { [way total downtime] [] [] }
    headroom::advice::moves::Moves { [steps stuck at_least proof total longest_downtime refuted] [] [are_fewest
        leads_to] }
    headroom::advice::moves::Proof { [] [Nothing NotSafe Mending Room Tried] [] }
    headroom::advice::next::Action { [steps plan then] [] [] }
    headroom::advice::next::Bought { [like count unit domains] [] [hosts] }
    headroom::advice::next::Lack { [] [Rules DiskSpace Night Danger] [] }
    headroom::advice::next::Mend { [] [HostsVote LinkSpeed SharedDisk KeepApart PatchSafely] [] }
    headroom::advice::next::Moved { [cluster moves places] [] [] }
    headroom::advice::next::Outlook { [answers lacks limits] [] [survives is_settled mends] }
    headroom::advice::next::Step { [] [Witness ThirdPlace Return Move Protect KeepCopiesApart StorageElsewhere
        DataWitnessElsewhere Settle Mend BuyLater Buy Enlarge AddDrives Lift] [cost apply] }
    headroom::advice::next::step::Cost { [] [Setting Moves Work Later Purchase Wish] [] }
    headroom::advice::off::Off { [serving failures hosts found then too_many tried watts] [] [] }
    headroom::advice::start::Start { [host stars stars_to_fill left plan then] [] [] }
    headroom::advice::start::Starts { [size hosts full] [] [] }
    headroom::advice::worth::Amount { [low likely high] [] [of plus] }
    headroom::advice::worth::Amounts { [hosts hypervisor windows energy downtime] [] [paid sum] }
    headroom::advice::worth::Edition { [] [Standard Datacenter] [] }
    headroom::advice::worth::Level { [failures like hosts is_least plays_all downtime amounts] [] [] }
    headroom::advice::worth::Windows { [standard datacenter price] [] [] }
    headroom::assess::Answers { [cluster basis placement homeless_reason levels ground planned blame_for_loss
        blame_for_placement variants headroom migration] [] [by_site where_sites_fail is_open is_provisional refine
        take_over settle look_further situation tolerated tolerated_in tolerated_by verdict verdict_on refuted
        verdict_on_room fail fail_in lose_in] }
    headroom::assess::Assessment { [problems policy answers] [] [] }
    headroom::assess::Basis { [] [Given Completed Planned] [] }
    headroom::assess::FailureOutcome { [failed domain standing verdict fates restarts moves shed left_over lack
        reason withheld] [] [overall claimed vms restarted moved shed_vms stops] }
    headroom::assess::Refined { [planned headroom] [] [] }
    headroom::assess::blocking_rules::Blame { [rules together] [] [] }
    headroom::assess::blocking_rules::VmRule { [] [AntiAffinity Affinity PossibleOwners HostBound CopiesOn
        VmsPerHost] [] }
    headroom::assess::variants::Count { [] [Within GivingBack] [] }
    headroom::assess::variants::Variant { [count tolerated is_refuted] [] [] }
    headroom::audit::Claimed { [failed restarts moves shed all_restart] [] [] }
    headroom::audit::Violation { [] [NotPlaced Forbidden Overfull Together Moved Apart NoStandIn] [] }
    headroom::base::Status { [] [Ok Tight Broken Unknown] [word icon_path key] }
    headroom::base::explain::Explanation { [title result formula inputs source] [] [] }
    headroom::base::explain::Input { [name value origin] [] [] }
    headroom::base::form_text::Holder { [] [Host Vm] [] }
    headroom::base::problem::Code { [0] [] [] }
    headroom::base::problem::Place { [] [Plan Field Host Vm Pool Service Row Text] [] }
    headroom::base::problem::Problem { [code severity place cause action] [] [error warning] }
    headroom::base::problem::Severity { [] [Warning Error] [] }
    headroom::chart::Drawing { [title caption rows legend] [] [says step nearest] }
    headroom::chart::Logarithmic { [] [] [new at contains time_ticks memory_ticks] }
    headroom::chart::Tick { [at label] [] [] }
    headroom::chart::bars::Bars { [rows] [] [new lane] }
    headroom::chart::bars::Span { [from to tone label title] [] [new] }
    headroom::chart::cells::Cell { [tone word title] [] [] }
    headroom::chart::curves::Curves { [rows points memories speeds] [] [] }
    headroom::chart::drawing::Mark { [tone shape title] [] [] }
    headroom::chart::drawing::Row { [name figure note height marks] [] [axis draw tell bar text grid says] }
    headroom::chart::drawing::Shape { [] [Area Lines Dot Text] [anchor] }
    headroom::chart::drawing::Tone { [] [Huge Large Medium Small Restarted Free Kept Limit Divider Work Move Wait
        Good Strict Open Bad Empty Grid Line Own Point Label Inside Together] [style HATCHES thickness] }
    headroom::chart::hosts::BarState { [] [Serving Failed Maintenance] [] }
    headroom::chart::hosts::HostBar { [host state installed room used vms arriving load] [] [] }
    headroom::chart::hosts::HostChart { [bars drawing end] [] [] }
    headroom::chart::levels::Survived { [] [All Some None Unknown] [of key word] }
    headroom::chart::ranges::Bar { [tone range title] [] [] }
    headroom::chart::reading::Direction { [] [First Next Previous Down Up Last] [] }
    headroom::chart::runway::Room { [] [Left Undecided Beyond] [of] }
    headroom::cluster::AfterFailure { [] [RestartOnly Rearrange] [] }
    headroom::cluster::Apart { [kind units] [] [is_joined_in] }
    headroom::cluster::Ballot { [] [Cast Missing None] [] }
    headroom::cluster::Claim { [demand allowed exclusions] [] [] }
    headroom::cluster::Cluster { [hosts vms units kinds allowed_sets exclusion_groups exclusion_is_hard dimensions
        failures failure_units failure_unit voters storage failure_order after_failure probe apart nothing] []
        [allowed_after failing_by voters_failing_by with_divided_groups place_of place_by parts_places losses
        failing_with keeps_running is_unlike_all staying_with_processors staying_in_place breaks_rules
        runs_as_none_could_start has_met host_name vm_name unit_name host_indices hosts_in_service unit_indices host
        unit kind kind_of bound_to together together_in with_preferences restarted_claim is_movable must_restart_any
        sheds is_allowed] }
    headroom::cluster::Dimension { [] [Memory Vcpus Megahertz Vms GpuParts] [COUNT ALL noun show] }
    headroom::cluster::ExclusionGroup { [name by] [] [] }
    headroom::cluster::FailureOrder { [] [AtOnce OneAfterAnother] [] }
    headroom::cluster::FailureUnit { [name hosts] [] [host] }
    headroom::cluster::Holder { [host space drives drive domain is_up] [] [] }
    headroom::cluster::Host { [group member capacity kept_free_at_start most_vcpus in_service fault_domain site
        processor] [] [] }
    headroom::cluster::HostIndex { [0] [] [position] }
    headroom::cluster::HostSet { [] [] [none insert contains first_from is_within len is_empty iter] }
    headroom::cluster::Kind { [running restart kept least most restarts] [] [] }
    headroom::cluster::KindIndex { [0] [] [position] }
    headroom::cluster::Placement { [0] [] [given host_of] }
    headroom::cluster::Planned { [placement spares by_theorem] [] [] }
    headroom::cluster::Priority { [] [High Medium Low NoAutoStart] [] }
    headroom::cluster::Rooms { [] [] [empty cluster obeys_exclusions free has_scattered close without lose allowed
        after_loss_of without_exclusions is_open open_hosts is_legal accepts takes put take_back meets_excluded] }
    headroom::cluster::Size { [0] [] [ZERO fits is_same times_in times] }
    headroom::cluster::Stands { [] [Elsewhere In On NotTold Down] [unit is_gone] }
    headroom::cluster::Storage { [name kind is_foreign protection fill drive holders has_named_copies shares_drives
        is_apart_by_domain outside place witness has_tie_breaker units places hosts used written promised is_needed
        vms] [] [] }
    headroom::cluster::Unit { [kind vms home leaves off preferred] [] [now] }
    headroom::cluster::UnitIndex { [0] [] [position] }
    headroom::cluster::Vm { [group member claim to_restart home leaves off restarts sheddable restarts_if_room
        is_stopped moves_running has_copies priority unit] [] [now] }
    headroom::cluster::VmIndex { [0] [] [position] }
    headroom::cluster::Voters { [rule witness witness_always_votes witness_is_assumed place advised sites ballots
        units] [] [has_witness voting_hosts witness_is_a_disk] }
    headroom::cluster::VotingUnit { [name hosts] [] [] }
    headroom::cluster::sizing::HostRoom { [installed reserve kept_free usable] [] [] }
    headroom::format::export::Exported { [name media_type text] [] [] }
    headroom::format::export::commands::Mode { [] [Live Quick Stopped Restarted StartedAnew] [] }
    headroom::format::export::commands::Script { [remarks steps stuck] [] [] }
    headroom::format::export::commands::VmMove { [vm from to way time] [] [] }
    headroom::format::import::Choice { [] [Check Either One Text] [] }
    headroom::format::import::Cluster { [label kind name datacenter source hosts vms key] [] [words sentence
        is_called] }
    headroom::format::import::ClusterKind { [] [Named StandAlone Unnamed] [] }
    headroom::format::import::ClusterOpened { [cluster opened] [] [] }
    headroom::format::import::Content { [] [Bytes Sheets Refused] [] }
    headroom::format::import::Controls { [legend inputs closed] [] [] }
    headroom::format::import::DecodedText { [text problem] [] [] }
    headroom::format::import::Each { [problems clusters] [] [] }
    headroom::format::import::File { [name content] [] [] }
    headroom::format::import::Gathered { [] [Plan Sources] [] }
    headroom::format::import::HostsFrom { [] [Lists Named Present] [] }
    headroom::format::import::Input { [name label choice] [] [] }
    headroom::format::import::Kind { [] [Link Document Ganeti HostList VmList HostAndVmLists] [] }
    headroom::format::import::Lists { [] [] [of preview open open_each] }
    headroom::format::import::Opened { [plan problems kind] [] [] }
    headroom::format::import::Options { [cluster stopped templates used_memory grouped new_names hosts host_memory
        host_cores keeps_present platform name] [] [from_form remembered of_cluster] }
    headroom::format::import::Preview { [controls outcome clusters] [] [offered] }
    headroom::format::import::Progress { [] [] [new step_until at] }
    headroom::format::import::Row { [] [] [line cell cells is_blank] }
    headroom::format::import::Sheet { [name is_unread] [] [new push cells_in_row end_row rows row_count size] }
    headroom::format::import::Wanted { [] [Undecided One Together] [] }
    headroom::format::plans::Kind { [] [Stored Fleet] [] }
    headroom::format::report::Advice { [hosts_to_buy frontier growth answers] [] [of] }
    headroom::format::report::Amount { [] [MemoryMib Vcpus CpuReservationMhz Vms GpuParts] [] }
    headroom::format::report::CheckResult { [code level severity state should_be found accepted_because why remedy
        source place] [] [] }
    headroom::format::report::ClusterOfInventory { [cluster kind name datacenter source hosts vms] [] [of] }
    headroom::format::report::ClusterReport { [cluster problems report] [] [of] }
    headroom::format::report::Clusters { [format version problems clusters] [] [of to_json] }
    headroom::format::report::Decided { [] [Plan Default] [] }
    headroom::format::report::Effort { [] [Interactive Thorough] [steps] }
    headroom::format::report::FailoverCapacity { [basis placed_by_headroom placement homeless_reason tolerated
        levels counted_otherwise quorum data pools restart_plans domain_restart_plans] [] [of] }
    headroom::format::report::HostMemory { [host count installed_mib reserve_mib usable_mib] [] [] }
    headroom::format::report::HostsToBuy { [failures verdict classes cheapest other_classes smallest_host] [] [] }
    headroom::format::report::Impossible { [hosts reason] [] [] }
    headroom::format::report::Live { [] [Converged Slowed Forced PostCopy DoesNotConverge] [] }
    headroom::format::report::Migration { [vms] [] [of] }
    headroom::format::report::Moves { [verdict steps without_order moves_at_least proof total_seconds
        longest_downtime_seconds refutation] [] [of] }
    headroom::format::report::MovesProof { [] [NotSafe Mending Room Tried] [] }
    headroom::format::report::Number { [] [] [count mib mib_of_kib of_thousandths whole points ratio percent
        gigabits megabytes seconds] }
    headroom::format::report::Options { [effort failures restart_plans moves advice rules schedule outage year] []
        [asked from_json] }
    headroom::format::report::Outages { [detection guest_cluster_seconds guest_cluster_band worst_host worst_formula
        losses domain_losses] [] [] }
    headroom::format::report::PatchNight { [total_seconds total_band matters_most formula hosts_at_once fewest_waves
        proved tolerated_meanwhile longest_downtime_seconds longest_downtime_band away fall_back sent_mib
        concurrency other_unit waves hosts steps drains] [] [] }
    headroom::format::report::Placement { [failures verdict votes data placement spares by_spare_host_theorem
        refutation headroom] [] [of] }
    headroom::format::report::Platform { [key name] [] [] }
    headroom::format::report::PriceRow { [] [Room Count Exclusion] [] }
    headroom::format::report::PricedHosts { [hosts most_points rows] [] [] }
    headroom::format::report::PricedSize { [vm count points] [] [] }
    headroom::format::report::Problem { [code severity place cause action] [] [] }
    headroom::format::report::ProblemPlace { [] [Plan Field Host Vm Pool Service Row Text] [] }
    headroom::format::report::Readiness { [checks services] [] [] }
    headroom::format::report::Reason { [] [FitsNowhere Sum Exclusion Prices NoPlacement NoRestart Exhausted] [] }
    headroom::format::report::Report { [format version name platform policy network storage operations hosts
        problems answers hosts_needed] [] [] }
    headroom::format::report::RoundLimit { [] [Rounds SentTimesMemory RaisedDowntimeSeconds StoppedFirst] [] }
    headroom::format::report::Rules { [failures hosts headline rules] [] [of] }
    headroom::format::report::Sections { [failover_capacity migration placement moves advice readiness rules
        patch_night outages year] [] [] }
    headroom::format::report::ServiceTimes { [name nodes needed goes_on_after stops_with times site_loss
        site_loss_band lost_seconds] [] [] }
    headroom::format::report::Shortage { [missing on_host] [] [] }
    headroom::format::report::StallCause { [] [NoGoodput ChangesFasterThanSent TooSlow] [] }
    headroom::format::report::Step { [vms from to way seconds downtime_seconds] [] [] }
    headroom::format::report::TimesAway { [takeover is_in_force guest_patch guest_crash host_patch stops_for_patch
        host_failure never_starts in_a_year with_replica_seconds site_loss site_loss_band lost_seconds] [] [] }
    headroom::format::report::Year { [methods failure_units tolerated chance_beyond chance_beyond_low
        chance_beyond_high chance_formula mean_restart_seconds mean_restart_band] [] [] }
    headroom::format::report::advice::Answered { [topic title headline notes tables] [] [] }
    headroom::format::report::advice::CheapestHosts { [price is_proved hosts] [] [] }
    headroom::format::report::advice::Figures { [caption heads rows] [] [] }
    headroom::format::report::advice::Frontier { [failures first_size second_size points] [] [] }
    headroom::format::report::advice::Growth { [failures percent_per_month months_looked_at holds_until ends_in
        reason] [] [] }
    headroom::format::report::advice::HostsAtPrice { [memory_mib cores hosts price_each] [] [] }
    headroom::format::report::advice::HostsForDomain { [fault_domain hosts] [] [] }
    headroom::format::report::advice::HostsOfClass { [memory_mib cores enough for_fault_domains too_few reason
        lacks_votes] [] [] }
    headroom::format::report::advice::Month { [month vms] [] [] }
    headroom::format::report::advice::Point { [first at_least at_most reason] [] [] }
    headroom::format::report::advice::SmallestHost { [cores enough_mib too_little_mib no_memory_is_enough reason] []
        [] }
    headroom::format::report::bands::Band { [low_seconds likely_seconds high_seconds] [] [] }
    headroom::format::report::bands::Bands { [assigned_mib in_use_mib live_total live_downtime quick_downtime
        matters_most helps] [] [] }
    headroom::format::report::bands::Help { [] [FasterLinks LongerDowntime Compression SlowerGuest PostCopy] [] }
    headroom::format::report::migration::Quick { [downtime_seconds write_seconds read_seconds fixed_seconds
        state_mib] [] [] }
    headroom::format::report::migration::Unplanned { [outage_seconds detection_seconds start_up_seconds
        boot_seconds] [] [] }
    headroom::format::report::migration::VmMigration { [vm count quick quick_obstacle live unplanned bands] [] [] }
    headroom::format::report::night::Away { [vm band] [] [] }
    headroom::format::report::night::Concurrency { [best limit each_way tried] [] [] }
    headroom::format::report::night::HostTimes { [host wave start_seconds empty_seconds emptying_band
        patched_seconds refilled_seconds] [] [] }
    headroom::format::report::night::HostToDrain { [host seconds band at_once live quick shut_down
        longest_downtime_seconds longest_downtime_band tolerated_meanwhile] [] [] }
    headroom::format::report::night::NightStep { [wave vm from to way why back start_seconds end_seconds
        downtime_seconds sent_mib] [] [] }
    headroom::format::report::night::Tried { [at_once total_seconds saved_moves] [] [] }
    headroom::format::report::night::WaveOfHosts { [hosts tolerated_meanwhile other_may_fail proof reason
        breaks_anti_affinity] [] [] }
    headroom::format::report::outage::Derivation { [title result formula inputs source] [] [] }
    headroom::format::report::outage::DerivationInput { [name value origin] [] [] }
    headroom::format::report::outage::DetectionTimes { [silence_seconds decision_seconds fencing_seconds
        total_seconds total_band waiting_seconds isolated_host_seconds formula] [] [] }
    headroom::format::report::outage::DomainLoss { [domain hosts restarts] [] [] }
    headroom::format::report::outage::HostLoss { [host restarts] [] [] }
    headroom::format::report::outage::PriorityTimes { [priority vms first_seconds median_seconds last_seconds
        first_band median_band last_band] [] [] }
    headroom::format::report::outage::RestartTime { [vm host priority begins_seconds answers_seconds answers_band]
        [] [] }
    headroom::format::report::outage::Restarts { [verdict priorities restarts left_over shed not_restarted
        never_starts] [] [] }
    headroom::format::report::outage::YearByMethod { [method unknown_because planned_seconds unplanned_seconds
        availability_percent nines planned_band unplanned_band availability_low_percent availability_high_percent
        nines_low nines_high formulas] [] [] }
    headroom::format::report::placement::Headroom { [vm at_least at_most all_present_fit reason] [] [] }
    headroom::format::report::placement::VmSize { [memory_mib vcpus] [] [] }
    headroom::format::report::rules::FigureTable { [caption heads rows] [] [] }
    headroom::format::report::rules::RuleResult { [key name of_this_platform says yes_up_to judgement why figures
        assumptions guarantee source] [] [] }
    headroom::format::settings::Chooser { [options chosen can_find note] [] [] }
    headroom::format::settings::Fieldset { [title inputs is_about_vms] [] [] }
    headroom::format::settings::Form { [parts chooser] [] [] }
    headroom::format::settings::Input { [name label hint choices value default origin differs problem] [] [] }
    headroom::format::settings::NextForm { [plan form is_about_others groups is_refused] [] [] }
    headroom::migration::Detection { [silence wait decision fencing spread isolation waited interval] [] [of total
        range in_case when_isolated explain] }
    headroom::migration::Environment { [network storage platform detection] [] [of with_links link_speed_for in_case
        live quick] }
    headroom::migration::GuestFailover { [detection application] [] [of total] }
    headroom::migration::Obstacle { [] [Write Read Bound] [] }
    headroom::migration::Outage { [detection start_up boot] [] [total] }
    headroom::migration::Outcome { [] [Converged Slowed Forced PostCopy DoesNotConverge] [times converges] }
    headroom::migration::Point { [memory link_speed live quick] [] [] }
    headroom::migration::Quick { [state write read fixed] [] [of among downtime transfer] }
    headroom::migration::StaysDown { [] [NotRestarted DoesNotRun ClusterStops ClusterMayStop NoRoom SomeNoRoom]
        [word] }
    headroom::migration::VmInputs { [assigned in_use writer boot restarts restarts_to_move is_bound rest] [] [of
        in_case] }
    headroom::migration::VmTimes { [quick live unplanned] [] [] }
    headroom::migration::band::Away { [live quick outage] [] [] }
    headroom::migration::band::Band { [total downtime] [] [] }
    headroom::migration::band::Bands { [] [] [of away] }
    headroom::migration::band::Case { [] [] [LIKELY good bad opposite draw draws only share factor time
        memory_in_use memory rate speed speed_between ratio storage number] }
    headroom::migration::band::Live { [] [] [of band] }
    headroom::migration::band::Range { [low likely high] [] [exact of_input around plus mixed] }
    headroom::migration::band::Unsure { [] [WorkingSet DirtyRate Rest MemoryInUse Resume Share PatchTime BootTime
        Orchestration Storage Mtbf Patches Timers StartUp Repair Application LoadBalancer ChangeOver Tick ZeroPages
        Compression] [key phrase] }
    headroom::migration::dirtying::Writer { [pattern rate working_set] [] [of distinct] }
    headroom::migration::help::Change { [] [FasterLinks LongerDowntime Compression SlowerGuest PostCopy] [] }
    headroom::migration::learned::Learned { [rate setup resume in_use] [] [is_empty taken_over] }
    headroom::migration::learned::Logged { [vm memory sent copying total downtime setup] [] [rate setup] }
    headroom::migration::precopy::Limit { [] [Rounds SentTimesMemory Raised StoppedFirst] [] }
    headroom::migration::precopy::Migration { [in_use assigned writer goodput final_goodput rule fixed passes method
        compression delta_ratio tick rises rest zero_page] [] [with_goodput] }
    headroom::migration::precopy::Remedy { [goodput downtime_limit] [] [] }
    headroom::migration::precopy::Rest { [usual of_slice] [] [] }
    headroom::migration::precopy::Round { [sent time left] [] [] }
    headroom::migration::precopy::Stall { [reason] [] [] }
    headroom::migration::precopy::StallReason { [] [NoGoodput ChangesFasterThanSent TooSlow] [] }
    headroom::migration::precopy::Times { [rounds total downtime source_total source_downtime sent rest] [] [] }
    headroom::migration::schedule::Doubt { [] [Ground Impossible OthersWouldMove Undecided NotSoundBefore] [] }
    headroom::migration::schedule::HostSchedule { [wave schedule] [] [] }
    headroom::migration::schedule::Lane { [host wave start empty patched refilled] [] [] }
    headroom::migration::schedule::Limits { [at_once each_way prepares_ahead origin repair] [] [of] }
    headroom::migration::schedule::PatchNight { [waves hosts_at_once are_fewest schedule by_concurrency limits] []
        [is_proved tolerates] }
    headroom::migration::schedule::Schedule { [at_once steps lanes total] [] [downtime_by_vm downtime saved bytes] }
    headroom::migration::schedule::Short { [] [Stops NoFurtherFailure PlaceNotTold] [] }
    headroom::migration::schedule::Step { [wave vm unit from to way back start end held downtime bytes] [] [] }
    headroom::migration::schedule::Stuck { [host patched left] [] [] }
    headroom::migration::schedule::Trial { [at_once total saved] [] [] }
    headroom::migration::schedule::Wave { [hosts placement down tolerates doubt breaks_soft_rules] [] [is_proved
        first_unproved stops] }
    headroom::migration::schedule::Way { [] [Live Quick Stopped ShutDown] [] }
    headroom::migration::schedule::WhyDown { [] [Bound Unlike NoRoom CannotMove] [] }
    headroom::migration::schedule::WhyQuick { [] [Platform LowPriority NeverEnds Restart] [] }
    headroom::migration::schedule::bands::Bands { [total emptying downtime fall_back live_at_best] [] [longest] }
    headroom::migration::stop_rules::KnownRule { [name passes rule rises patience source verified] [] [of] }
    headroom::migration::stop_rules::Under { [] [Ends GivenUp Never] [] }
    headroom::model::Costs { [currency outage_hour years_of_use processors core_year standard datacenter windows_vms
        host_watts megawatt_hour] [] [] }
    headroom::model::Disk { [pool size used] [] [] }
    headroom::model::DynamicMemoryCount { [] [Assigned Startup Maximum] [] }
    headroom::model::FailoverPolicy { [tolerate vcpus_per_core memory_reserve memory_overcommit dynamic_memory
        vm_overhead count_stopped anti_affinity_is_hard vms_per_host failure_order after_failure failure_unit shed
        search_budget quorum witness witness_place target processor_compatibility] [] [] }
    headroom::model::FailureUnit { [] [Host FaultDomain Site] [] }
    headroom::model::HostGroup { [name count memory cores threads clock reserve fault_domain site state drives
        drive_size price gpu_parts processor] [] [new fails_with is_in member] }
    headroom::model::HostState { [] [InService Maintenance Offline] [] }
    headroom::model::MigrationMethod { [] [PreCopy PostCopy PostCopyAfterPass StopAndCopy] [] }
    headroom::model::MigrationNetwork { [link_speed links mtu share concurrent vm_ports vlan transport streams
        stream_limit bandwidth_cap compression_ratio compression_speed delta_ratio method downtime_limit slows_guest
        setup resume changeover guest_tick empty_page site_round_trip site_speed ports] [] [ports_for number_for] }
    headroom::model::Numbering { [stem width first] [] [of name] }
    headroom::model::Operations { [patches_per_year patch_minutes hosts_at_once host_mtbf_hours repair_hours
        starts_at_once boot_storage_share boot_read storage_read cross_subnet application_seconds resiliency
        resiliency_seconds guest_patches_per_year guest_patch_minutes guest_mtbf_hours load_balancer_seconds
        detection_seconds] [] [] }
    headroom::model::Plan { [name platform hosts vms policy network storage pools services operations probe
        second_probe growth_per_month readiness costs] [] [has_place empty platform_facts foreign_storage
        storage_kinds pool_of host_count sites host_name host_called vm_count] }
    headroom::model::Platform { [id key name family since move_tool host_reserve vm_overhead least_free
        vcpus_per_core vcpus_need_processors anti_affinity_is_hard quorum only_hosts_in_service_vote
        witness_always_votes witness witnesses storages shared_disks hosts_per_cluster other_kinds vms_per_host
        vms_per_cluster licensed_cores drive_letters live_migration stop_rule migration_loop streams stream_limit
        stream_ends tunnel concurrent_migrations migration_share smb_share compression memory_in_use storage
        limit_rises live_fixed longest_fixed saved_state quick_fixed failover sizes details] [] [has_storage
        can_migrate_by] }
    headroom::model::PlatformId { [] [HyperV2008 HyperV2008R2 HyperV2012 HyperV2012R2 HyperV2016 HyperV2019
        HyperV2022 HyperV2025 AzureLocal Vsphere6 Vsphere7 Vsphere8 Vsphere9 XenServer8 XcpNg Proxmox KvmPacemaker
        NutanixAhv Ganeti] [arrival is_licensed_as_windows keeps_together is_licensed_by_processor details failover
        sizes all facts is_of_windows from_key] }
    headroom::model::Pool { [name kind protection drives drive_size hosts usable fill apart place] [] [has_drives
        is_on] }
    headroom::model::PortRole { [] [Management Heartbeat Migration Storage Guests] [] }
    headroom::model::Ports { [roles count speed team has_rdma has_sr_iov] [] [carry] }
    headroom::model::Power { [] [Running Stopped] [] }
    headroom::model::ProbeVm { [memory vcpus] [] [] }
    headroom::model::Protection { [] [TwoCopies ThreeCopies FourCopies SingleParity DualParity NestedMirror
        NestedParity] [] }
    headroom::model::QuorumRule { [] [NotNeeded Majority Dynamic DynamicWithPool DiskOnly] [] }
    headroom::model::Readiness { [met missing accepted] [] [reason] }
    headroom::model::Resiliency { [] [AlwaysIsolate IsolateOnSpecialHeartbeat] [] }
    headroom::model::SearchBudget { [] [Short Usual Long] [] }
    headroom::model::Service { [name vms needed takeover elsewhere shared_disk is_monitored replica_seconds
        outage_hour changed_gigabytes physical has_witness keeps_data knows_clusters] [] [members] }
    headroom::model::SharedDisk { [] [NotTold None Iscsi FibreChannel Smb SharedVhdx VhdSet PassThrough] [] }
    headroom::model::SharedStorage { [name write read drive_letter_per_vm kind protection drives drive_size raw
        cache usable fill apart place written] [] [first_pool] }
    headroom::model::Shed { [] [Nothing Low LowAndMedium] [] }
    headroom::model::StorageKind { [] [NotTold External StorageSpacesDirect VsanOriginal VsanExpress Ceph Nutanix
        Replicated] [is_on_hosts has_witness] }
    headroom::model::Takeover { [] [HostCluster GuestCluster LoadBalancer Nothing] [] }
    headroom::model::Team { [] [None SwitchEmbedded Lbfo Bond] [] }
    headroom::model::Transport { [] [Tcp Smb Rdma Tunnel] [] }
    headroom::model::VmGroup { [name count memory memory_in_use vcpus cpu_reservation memory_reservation
        highly_available power priority current_hosts possible_owners preferred_owners anti_affinity
        anti_affinity_by affinity affinity_by host_bound restarts_to_move workload disk disk_used disks copies_on
        gpu_parts contact] [] [new restarts could_restart is_bound together_by current_host] }
    headroom::model::VmMemory { [] [Static Dynamic] [assigned] }
    headroom::model::VmOverhead { [] [Formula Fixed] [] }
    headroom::model::Witness { [] [None Disk FileShare Cloud QuorumDevice] [] }
    headroom::model::WitnessPlace { [] [Elsewhere FaultDomain] [] }
    headroom::model::Workload { [profile dirty_rate working_set pattern boot_seconds] [] [] }
    headroom::model::WorkloadProfile { [] [Idle General FileServer DatabaseRead DatabaseWrite Cache] [] }
    headroom::model::WritePattern { [] [Sequential Random Skewed] [] }
    headroom::model::platform::Arrival { [command source] [] [] }
    headroom::model::platform::Details { [migration_methods restart_priorities counted_vms] [] [] }
    headroom::model::platform::Each { [] [Stall Time Passes ForGib] [] }
    headroom::model::platform::Failover { [heartbeats across_subnets decision fencing spread resiliency
        resiliency_seconds isolation starts_at_once guest_detection guest_silence drains_low_by_quick
        limits_each_way prepares_ahead slow_links] [] [detection] }
    headroom::model::platform::Heartbeats { [interval silence] [] [] }
    headroom::model::platform::HostReserve { [] [None Fixed BasePlusEachGib ShareAtLeast] [of] }
    headroom::model::platform::Isolation { [] [AsIfDead After Waits KeepRunning] [] }
    headroom::model::platform::LicensedCores { [each_processor in_all] [] [] }
    headroom::model::platform::LiveFixed { [setup resume] [] [] }
    headroom::model::platform::MigrationLoop { [] [Rounds Windows] [] }
    headroom::model::platform::MoveTool { [] [ClusterExe FirstPowerShell PowerShell PowerCli Xe Proxmox Libvirt
        Nutanix Ganeti] [] }
    headroom::model::platform::OtherKinds { [two_zones on_san] [] [] }
    headroom::model::platform::OverheadFormula { [] [None FirstGibAndEachFurther Vsphere65Table XapiHvm] [of] }
    headroom::model::platform::Rising { [steps each] [] [] }
    headroom::model::platform::RunningVcpus { [most each_processor] [] [on] }
    headroom::model::platform::SavedState { [] [Assigned InUse] [] }
    headroom::model::platform::Sizes { [logical_processors host_memory running_vcpus vcpus_per_vm memory_per_vm] []
        [] }
    headroom::model::platform::Steps { [] [Listed Doubled] [] }
    headroom::model::platform::StopRule { [remaining_fits remaining_pages rounds sent_times_memory slows_guest] []
        [] }
    headroom::model::platform::Streams { [] [Fixed EachLink] [] }
    headroom::model::platform::Tunnel { [usual ends] [] [] }
    headroom::outage::Class { [priority vms first median last] [] [] }
    headroom::outage::Restarted { [vm host priority begins answers earliest latest] [] [range] }
    headroom::outage::Timeline { [failed detection restarts left_over shed standing verdict not_restarted] []
        [is_of_host failed_name restarted waiting last answered classes] }
    headroom::outage::availability::Method { [] [Alone Quick Live Guests] [] }
    headroom::outage::availability::MethodYear { [method planned unplanned formulas] [] [downtime] }
    headroom::outage::availability::NoYear { [] [NoLiveMigration NothingRuns SomeCannotMove NeverStarts ClusterStops
        NoTimeBetweenFailures] [] }
    headroom::outage::availability::Year { [methods units tolerated beyond beyond_between formula mean_restart] []
        [] }
    headroom::outage::service::Alternative { [takeover replica_seconds times site] [] [] }
    headroom::outage::service::ServiceAnswer { [nodes needed settings has_wrong_disk goes_on_after stops_with
        is_placed times others site needs_third_place needs_witness] [] [] }
    headroom::outage::service::SiteLoss { [] [GoesOn Elsewhere Restarts Replica Down] [] }
    headroom::outage::service::Times { [guest_patch guest_crash host_patch stops_for_patch host_failure year] [] []
        }
    headroom::outage::storm::Boot { [host alone] [] [] }
    headroom::outage::storm::NeverStarts { [] [NoStarts NoStorage NoMajority NoData] [] }
    headroom::outage::storm::Shared { [at_once start_up cores storage_share read host_read storage_read] [] [] }
    headroom::outage::storm::Started { [begins answers] [] [] }
    headroom::packing::Fit { [] [Best First Worst Emptiest DotProduct] [] }
    headroom::packing::Lot { [kind count] [] [] }
    headroom::packing::Need { [] [Running Restart Least Most] [of] }
    headroom::packing::Order { [] [Memory WeightedLargest WeightedSum Largest] [] }
    headroom::packing::Packing { [puts left_over] [] [is_complete] }
    headroom::packing::Put { [kind host count] [] [] }
    headroom::packing::Ranks { [] [] [of sort] }
    headroom::packing::Weights { [] [] [of] }
    headroom::packing::bounds::Reason { [] [FitsNowhere Sum Exclusion Prices NoPlacement NoRestart Exhausted] [] }
    headroom::packing::bounds::Shortage { [dimension missing host] [] [agree] }
    headroom::packing::exact::Found { [] [Arrangement Nothing Limit] [] }
    headroom::packing::fitting::Fitted { [] [Packed Refuted Open] [] }
    headroom::packing::portfolio::Portfolio { [need weights ranks] [] [of pack best_effort spread] }
    headroom::packing::prices::Ground { [] [Rows Search] [] }
    headroom::packing::prices::PriceProof { [kinds classes needed possible unit] [] [] }
    headroom::packing::prices::PricedClass { [hosts room most ground] [] [] }
    headroom::packing::prices::PricedKind { [kind count points] [] [] }
    headroom::packing::prices::Row { [] [Room Count Exclusion] [] }
    headroom::placement::Answer { [] [Placed Impossible Undecided] [] }
    headroom::placement::Headroom { [at_least at_most limit base_fits is_by_disks] [] [] }
    headroom::placement::Refutation { [failed reason] [] [need is_without_failure] }
    headroom::proof::Formula { [] [] [of text] }
    headroom::proof::Question { [cluster more failed] [] [hosts size may_run groups counts bound_to room meets] }
    headroom::readiness::Check { [code severity title why remedy remedy_elsewhere source look] [] [remedy_on] }
    headroom::readiness::Finding { [level check state found place] [] [] }
    headroom::readiness::Level { [] [Hardware Node Paths Service Site] [ALL name checks] }
    headroom::readiness::Seen { [state found place] [] [] }
    headroom::readiness::Severity { [] [Error Warning Advice] [] }
    headroom::readiness::State { [] [Met Missing Accepted NotTold] [] }
    headroom::report::HeadroomText { [number exact sentence limit] [] [] }
    headroom::report::Loss { [] [] [of of_plan is_of_places noun counted any order failures counts_first sets label]
        }
    headroom::report::PointTable { [vms hosts totals ground] [] [] }
    headroom::report::VerdictText { [status headline detail why label next besides chips] [] [] }
    headroom::report::blocks::AdviceText { [headline blocks] [] [] }
    headroom::report::blocks::Block { [] [Note Table Picture Details] [] }
    headroom::report::blocks::Cell { [text between tone] [] [whole] }
    headroom::report::blocks::Details { [summary blocks] [] [] }
    headroom::report::blocks::Row { [cells details explained changed input] [] [texts] }
    headroom::report::blocks::Table { [caption heads rows] [] [] }
    headroom::report::failure::FailureText { [status sentence why room_made not_restarted] [] [] }
    headroom::report::fleet::Fleet { [clusters] [] [new text status headline rows changes changes_by_cluster] }
    headroom::report::fleet::FleetCluster { [name status verdict survives headroom reason votes data host_count
        vm_count hosts vms contacts] [] [of unanswered is_answered texts] }
    headroom::report::input::InputPlace { [] [Setting Host Vm Pool Service] [at] }
    headroom::report::levels::Chip { [failures survived counts label] [] [] }
    headroom::report::moves::MoveRow { [step vm from to time downtime] [] [] }
    headroom::report::moves::MovesText { [status headline why times notes rows] [] [] }
    headroom::report::pairs::Matrix { [already hosts rows places] [] [of joined loss lost worst names legend table
        drawing] }
    headroom::report::pairs::PairLoss { [status missing sentence] [] [tone] }
    headroom::report::placement::Move { [vm from to] [] [] }
    headroom::report::placement::PlacementRow { [vm host_now host_planned restarts_on] [] [] }
    headroom::report::placement::PlacementText { [status sentence spares moves] [] [] }
    headroom::report::platform::FactText { [subject value source verified] [] [] }
    headroom::report::restarts::RestartRow { [lost vm ran_on runs_on what] [] [] }
    headroom::report::settings::SettingText { [subject value origin] [] [] }
    headroom::report::summary::Section { [title blocks] [] [] }
    headroom::rules::Agreement { [] [Right NoThoughYes YesThoughNo Undecided Silent] [] }
    headroom::rules::Compared { [rule answer proved proof agreement why] [] [is_wrong] }
    headroom::rules::Figure { [] [Text Hosts Amount Count Percent Holds] [] }
    headroom::rules::FigureTable { [caption heads rows] [] [] }
    headroom::rules::Guarantee { [] [NeverYesWrongly NeverNoWrongly Neither Silent] [words key] }
    headroom::rules::Proof { [survived refuted] [] [survives refutes] }
    headroom::rules::Rule { [key name platforms assumptions guarantee source] [] [of_key is_of answer] }
    headroom::rules::RuleAnswer { [says largest loss figures] [] [] }
    headroom::rules::RuleOptions { [slot_cpu_cap slot_memory_cap least_cpu least_memory reserved degradation
        scvmm_overhead] [] [] }
    headroom::rules::RuleView { [] [] [of] }
    headroom::rules::Says { [] [Yes No NotApplicable Nothing] [] }
    headroom::rules::Why { [] [Overlooks OverlooksAny Stops Restarts DoNotFailTogether AllTested] [] }
    headroom::settings::CostsInForce { [years_of_use processors host_watts] [] [of] }
    headroom::settings::Effort { [sets samples steps tries exchanges rounds states joint_steps failures counts
        explains] [] [INTERACTIVE BRIEF QUICK THOROUGH thorough to_decide at_most] }
    headroom::settings::NetworkInForce { [link_speed links mtu share concurrent vm_ports vlan transport streams
        stream_limit bandwidth_cap compression_ratio compression_speed delta_ratio method downtime_limit slows_guest
        setup resume changeover guest_tick empty_page site_round_trip site_speed] [] [of stop_rule] }
    headroom::settings::OperationsInForce { [patches_per_year patch_minutes hosts_at_once host_mtbf_hours
        repair_hours starts_at_once boot_storage_share boot_read storage_read host_read cross_subnet
        application_seconds resiliency resiliency_seconds guest_patches_per_year guest_patch_minutes
        guest_mtbf_hours load_balancer_seconds detection_seconds] [] [of] }
    headroom::settings::Origin { [] [Pinned Default] [] }
    headroom::settings::PolicyInForce { [tolerate vcpus_per_core memory_reserve memory_overcommit dynamic_memory
        vm_overhead count_stopped anti_affinity_is_hard vms_per_host failure_order after_failure failure_unit shed
        search_budget quorum witness] [] [of] }
    headroom::settings::StorageInForce { [write read drive_letter_per_vm written] [] [of] }
    headroom::settings::pool::PoolInForce { [kind protection drives drive_size usable fill apart] [] [of] }
    headroom::settings::ports::GuestPorts { [ports speed vms] [] [of serve] }
    headroom::settings::priors::Mark { [] [Measured Read Assumed] [] }
    headroom::settings::priors::Prior { [input is_entered more_is_better least most source mark setting] [] [factor]
        }
    headroom::settings::processors::Alike { [] [Yes IfCompatible No] [] }
    headroom::settings::service::ServiceInForce { [takeover needed elsewhere shared_disk replica_seconds] [] [of] }
    headroom::settings::value::Kind { [] [Whole YesNo Memory Share Ratio Clock BitRate ByteRate Disk Drive Time
        Choice Text Names Places Disks Ports] [words word scale exact parse] }
    headroom::settings::value::Value { [] [None Number Text Names Disks Ports] [] }
    headroom::settings::value::Word { [key label phrase since] [] [] }
    headroom::settings::workload::WorkloadInForce { [pattern dirty_rate working_set boot] [] [of] }
    headroom::survival::Cause { [] [Votes Data] [] }
    headroom::survival::FailingSet { [hosts left_over left_over_memory shortage reason] [] [] }
    headroom::survival::Fate { [] [Restarts HasRoom Moves StaysDown ShutDown FindsNoRoom NotRestarted Stops] [] }
    headroom::survival::Footing { [] [Kept IfElsewhere Lost] [worse] }
    headroom::survival::Ground { [quorum data] [] [of after may_fail may_die survives_beside stands_without survived
        decides] }
    headroom::survival::LeftOver { [lots kind shortage puts] [] [] }
    headroom::survival::Level { [failures sets tested survived failed verdict worst breaks_soft_exclusion] [] [] }
    headroom::survival::Restart { [] [Complete Impossible Undecided] [] }
    headroom::survival::Restarts { [puts rearranged moved_as_restarted breaks_soft_exclusion] [] [] }
    headroom::survival::ShedVms { [stay_down shut_down] [] [all] }
    headroom::survival::Situation { [cluster placement before after fixed restarting homeless homeless_reason
        weights ranks] [] [new] }
    headroom::survival::Standing { [votes data] [] [FIRM footing worse and cause] }
    headroom::survival::Verdict { [] [Survives Fails Undecided] [] }
    headroom::survival::quorum::Chance { [] [Always Half No] [] }
    headroom::survival::quorum::Loss { [hosts witness] [] [of_hosts] }
    headroom::survival::quorum::Quorum { [voting missing] [] [remedy hosts_for of without_assumed_witness may_fail
        may_die survives survives_beside most_beside short survived_while has_majority_without survived
        survived_if_elsewhere at_once one_after_another after is_lost_in_every_case votes_now
        votes_of_largest_with_witness with_witness advised witness_may_fail places counts_votes place_matters
        witness_is_a_disk decides] }
    headroom::survival::quorum::Remedy { [] [TellPlace ThirdPlace BringBack Witness Hosts] [] }
    headroom::survival::quorum::Tally { [all left is_of_pool] [] [needed] }
    headroom::survival::quorum::Voting { [hosts rule witness witness_always_votes] [] [tally votes survives chance
        survives_without_witness witness_votes_now] }
    headroom::survival::situation::Places { [obeyed ignored] [] [each] }
    headroom::survival::storage::Data { [pools] [] [holds more_vms of may_fail may_die survives survived
        lacks_monitors too_small foreign decisive weakest] }
    headroom::survival::storage::Pool { [storage] [] [may_fail may_die survives survived in_order kept_as
        protection_for protection_on_more_hosts lacks_places lacks_monitors kept_apart too_small is_outside usable
        holds first_too_small usable_with_a_lost_drive reserve] }
    headroom::survival::storage::Scheme { [pieces taken written tolerates places] [] [taken_for] }
    headroom::units::BitRate { [] [] [exact from_bits_per_second from_megabits from_gigabits bits_per_second] }
    headroom::units::ByteRate { [] [] [exact from_bytes_per_second from_megabytes bytes_per_second megabytes] }
    headroom::units::CpuRatio { [] [] [exact new from_thousandths thousandths] }
    headroom::units::DiskSpace { [] [] [from_bytes from_gigabytes from_gib bytes plus minus times share part exact]
        }
    headroom::units::Megahertz { [] [] [exact new mhz times] }
    headroom::units::Memory { [] [] [exact ZERO from_kib from_mib from_gib from_bytes_up kib mib gib bytes plus
        minus times share share_up] }
    headroom::units::Percent { [] [] [exact HUNDRED new from_hundredths of hundredths factor] }
    headroom::validate::Checked { [problems cluster policy] [] [] }
}
