//! Every public path of release 3, from its rustdoc JSON. This list is frozen.

paths! {
    headroom { Analysis Answers Assessment Check CheckState Effort Estimate EstimateRequest HostGroup Memory Opened Plan
        PlatformId Problem Section Status Summary SummaryStatus Verdict VmGroup advice analysis analyze assess audit
        base blame capacity chart cluster demand entry estimate explain format migration model outage packing placement
        problem proof quorum ranges read_clusters read_plan readiness report rules scheduler settings sizing survival
        to_json to_text units validate }
    headroom::advice { At Enclosed Frontier Growth Mix Next Purchases SmallestHost Tried Worth balance change enclose
        frontier growth growth_otherwise hosts hosts_to_buy is_new judge moves next off purchases smallest smallest_host
        start worth }
    headroom::advice::balance { Balance LEVELS Level balance }
    headroom::advice::change { is_new placed places sites_of_new tolerating vms_alone with_host_of with_hosts
        with_hosts_in with_vms }
    headroom::advice::enclose { At Enclosed }
    headroom::advice::frontier { Frontier Point frontier }
    headroom::advice::growth { Growth MAX_MONTHS MOST_MONTHS Otherwise further_vms grown growth growth_otherwise }
    headroom::advice::hosts { ClassPurchase Purchases hosts_needed hosts_to_buy purchases }
    headroom::advice::judge { Outcome worsened }
    headroom::advice::moves { Advice Move MoveMethod MoveTime Moves Proof Way between fewest_moves move_times
        moves_towards }
    headroom::advice::next { Action Bought Fix Lack Mend Moved Next Outlook Step mend next next_while_found outlook step
        }
    headroom::advice::next::mend { Mend }
    headroom::advice::next::outlook { Lack Outlook }
    headroom::advice::next::step { Bought Cost Moved Step }
    headroom::advice::off { Obstacle Off off }
    headroom::advice::smallest { STEP SmallestHost smallest_host smallest_host_like }
    headroom::advice::start { MAX_STARS MOST_STARS Start Starts starts }
    headroom::advice::worth { Amount Amounts Edition Level Windows Worth hypervisor_cores of_all_hosts plays_all
        protection windows windows_cores worth }
    headroom::analysis { Analysis FullestDrain Maintenance PlacementChoice PlacementChoices Scope other_may_fail }
    headroom::assess { Answers Assessment Basis FailureOutcome Refined RestartHeadroom RestartLimit Tested assess
        assess_loss blocking_rules checks tested_placement times_away variants }
    headroom::assess::blocking_rules { Blame VmRule }
    headroom::assess::checks { Check CheckState Findings MemoryComparison Summary SummaryStatus WITH_PROPOSED cpu
        what_goes_wrong what_is_short words }
    headroom::assess::checks::cpu { MAX_VCPUS_PER_CORE vcpus_and_cores }
    headroom::assess::checks::words { MAX_NAMES any_of failed_clause failure_noun failures_clause host_names memory_up
        order shortfall vm_name vm_names vms_of }
    headroom::assess::variants { Count Variant }
    headroom::audit { Check Claimed Violation completed moves outcome placement planned refutation restarts schedule
        withheld }
    headroom::audit::schedule { Flaw Rules schedule }
    headroom::base { Interner Lookup Status catalog code explain form_text problem sorting words }
    headroom::base::catalog { CATALOG Entry code find }
    headroom::base::catalog::code { AFFINITY_BROKEN AMBIGUOUS_NUMBER AMBIGUOUS_TABLE ANTI_AFFINITY_BROKEN
        ASSUMED_CEPH_MEMORY ASSUMED_CORES ASSUMED_DEVICE_VOTES ASSUMED_HA ASSUMED_PLATFORM ASSUMED_UNIT BAD_NAME
        BOOT_SHARE_TOO_LARGE BOUND_VM_WITHOUT_HOST CHARACTER_ENCODING CLUSTER_HOST_LIMIT CLUSTER_SAYS CLUSTER_VM_LIMIT
        CONSUMED_MEMORY_IGNORED CONTRADICTING_FIELDS DAMAGED_LINK DISKS_SPECIFIED_TWICE DOUBTFUL_HOST DOUBTFUL_INPUT
        DOUBTFUL_TOTAL DRIVE_LETTER_LIMIT DUPLICATE_NAME DUPLICATE_VM_NAME EMPTY EMPTY_CELL EMPTY_VM_GROUP FOREIGN_JSON
        FOREIGN_SCHEDULER GANETI_FIELD GANETI_FORTHCOMING GANETI_FREE_TOO_LARGE GANETI_LOCAL_DISKS GANETI_NOT_BALANCED
        GANETI_NO_SECONDARY GANETI_OFFLINE GANETI_SAME_NODES GANETI_SEVERAL_GROUPS GANETI_SEVERAL_TAGS GANETI_SOFT_RATIO
        GANETI_UNACCOUNTED GANETI_UNKNOWN_GROUP GANETI_UNKNOWN_NODE HARD_RULE_CONFLICT HA_IS_OFF HOST_CORE_LIMIT
        HOST_LIST_LENGTH HOST_MEMORY_LIMIT HOST_NOT_ALLOWED HOST_OUT_OF_SERVICE HOST_VCPU_LIMIT HOST_VM_LIMIT
        IGNORED_COLUMNS IMPLAUSIBLE_LICENSE_COUNT INCOMPLETE INVALID_CPUS INVALID_DYNAMIC_MEMORY
        INVALID_ESTIMATE_REQUEST INVALID_GROWTH INVALID_HOST_MEMORY INVALID_HOST_NAME INVALID_MTU INVALID_POLICY_VALUE
        INVALID_POOL_NAME INVALID_PROBE_VM INVALID_RULE_NAME INVALID_SERVICE_VALUE INVALID_SIZING_REQUEST
        INVALID_STORAGE_VALUE INVALID_VM_MEMORY INVALID_VM_OVERHEAD LEFT_OUT_ROWS LOCAL_STORAGE LONGER_ROWS LOST_MEANING
        MIGRATION_SHARE_TOO_LARGE MISSING_COLUMN MIXED_CURRENCIES MIXED_RULE_SCOPES MORE_PROBLEMS NETWORK_PORT_LIMIT
        NEWER_DOCUMENT NEWER_LINK NOTHING_CHOSEN NOT_A_LINK NO_ALLOWED_HOST NO_FAULT_DOMAINS NO_HOST NO_REPLICA_HOSTS
        NO_ROWS NO_VMS NO_VOTES OFFLINE_HOSTS OPEN_QUOTE OVERSIZED_LINK OVERSIZED_WORKBOOK PATCHING_TOO_LONG
        PHYSICAL_SERVERS PLAN_TOO_LARGE POOL_TOO_FULL RATIO_TOO_SMALL RESERVE_TOO_LARGE RESULT_NOT_VERIFIED
        RISK_WITHOUT_REASON RULE_NOT_TAKEN RULE_SCOPE_MISSING SEVERAL_CLUSTERS SEVERAL_DOMAINS SEVERAL_IN_NAME
        SIZING_IMPOSSIBLE SOFT_RULE_CONFLICT TARGET_LEAVES_NO_HOST TOO_FEW_SERVICE_NODES TOO_FEW_STORAGE_HOSTS TOO_LARGE
        TOO_MANY_ROWS TOO_MANY_RULES TOO_MANY_VOTES TRUNCATED_LINK TWO_AFFINITY_SCOPES TWO_NODE_IGNORED
        TWO_NODE_WITHOUT_FENCING UNCLEAR_CLUSTERS UNKNOWN_CURRENT_HOST UNKNOWN_KIND UNKNOWN_OWNER UNKNOWN_PLATFORM
        UNKNOWN_POOL UNKNOWN_POOL_HOST UNKNOWN_RULE UNKNOWN_SERVICE_VM UNKNOWN_SIZE UNKNOWN_STORAGE_LOCATION
        UNKNOWN_WITNESS_LOCATION UNLISTED_HOST UNLISTED_NODE UNREADABLE_CELL UNREADABLE_DOCUMENT UNREADABLE_FILE
        UNREADABLE_INPUT UNREADABLE_OPTIONS UNREADABLE_WORKBOOK UNREAD_LIST UNSUPPORTED_POST_COPY UNSUPPORTED_PROTECTION
        UNSUPPORTED_STORAGE UNSUPPORTED_WITNESS USAGE_EXCEEDS_MEMORY VCPUS_EXCEED_CORES VM_FITS_NO_HOST VM_MEMORY_LIMIT
        VM_VCPU_LIMIT VOTES_IGNORED ZERO_BANDWIDTH ZERO_DOWNTIME_LIMIT ZERO_OPERATIONS_VALUE }
    headroom::base::code { AFFINITY_BROKEN AMBIGUOUS_NUMBER AMBIGUOUS_TABLE ANTI_AFFINITY_BROKEN ASSUMED_CEPH_MEMORY
        ASSUMED_CORES ASSUMED_DEVICE_VOTES ASSUMED_HA ASSUMED_PLATFORM ASSUMED_UNIT BAD_NAME BOOT_SHARE_TOO_LARGE
        BOUND_VM_WITHOUT_HOST CHARACTER_ENCODING CLUSTER_HOST_LIMIT CLUSTER_SAYS CLUSTER_VM_LIMIT
        CONSUMED_MEMORY_IGNORED CONTRADICTING_FIELDS DAMAGED_LINK DISKS_SPECIFIED_TWICE DOUBTFUL_HOST DOUBTFUL_INPUT
        DOUBTFUL_TOTAL DRIVE_LETTER_LIMIT DUPLICATE_NAME DUPLICATE_VM_NAME EMPTY EMPTY_CELL EMPTY_VM_GROUP FOREIGN_JSON
        FOREIGN_SCHEDULER GANETI_FIELD GANETI_FORTHCOMING GANETI_FREE_TOO_LARGE GANETI_LOCAL_DISKS GANETI_NOT_BALANCED
        GANETI_NO_SECONDARY GANETI_OFFLINE GANETI_SAME_NODES GANETI_SEVERAL_GROUPS GANETI_SEVERAL_TAGS GANETI_SOFT_RATIO
        GANETI_UNACCOUNTED GANETI_UNKNOWN_GROUP GANETI_UNKNOWN_NODE HARD_RULE_CONFLICT HA_IS_OFF HOST_CORE_LIMIT
        HOST_LIST_LENGTH HOST_MEMORY_LIMIT HOST_NOT_ALLOWED HOST_OUT_OF_SERVICE HOST_VCPU_LIMIT HOST_VM_LIMIT
        IGNORED_COLUMNS IMPLAUSIBLE_LICENSE_COUNT INCOMPLETE INVALID_CPUS INVALID_DYNAMIC_MEMORY
        INVALID_ESTIMATE_REQUEST INVALID_GROWTH INVALID_HOST_MEMORY INVALID_HOST_NAME INVALID_MTU INVALID_POLICY_VALUE
        INVALID_POOL_NAME INVALID_PROBE_VM INVALID_RULE_NAME INVALID_SERVICE_VALUE INVALID_SIZING_REQUEST
        INVALID_STORAGE_VALUE INVALID_VM_MEMORY INVALID_VM_OVERHEAD LEFT_OUT_ROWS LOCAL_STORAGE LONGER_ROWS LOST_MEANING
        MIGRATION_SHARE_TOO_LARGE MISSING_COLUMN MIXED_CURRENCIES MIXED_RULE_SCOPES MORE_PROBLEMS NETWORK_PORT_LIMIT
        NEWER_DOCUMENT NEWER_LINK NOTHING_CHOSEN NOT_A_LINK NO_ALLOWED_HOST NO_FAULT_DOMAINS NO_HOST NO_REPLICA_HOSTS
        NO_ROWS NO_VMS NO_VOTES OFFLINE_HOSTS OPEN_QUOTE OVERSIZED_LINK OVERSIZED_WORKBOOK PATCHING_TOO_LONG
        PHYSICAL_SERVERS PLAN_TOO_LARGE POOL_TOO_FULL RATIO_TOO_SMALL RESERVE_TOO_LARGE RESULT_NOT_VERIFIED
        RISK_WITHOUT_REASON RULE_NOT_TAKEN RULE_SCOPE_MISSING SEVERAL_CLUSTERS SEVERAL_DOMAINS SEVERAL_IN_NAME
        SIZING_IMPOSSIBLE SOFT_RULE_CONFLICT TARGET_LEAVES_NO_HOST TOO_FEW_SERVICE_NODES TOO_FEW_STORAGE_HOSTS TOO_LARGE
        TOO_MANY_ROWS TOO_MANY_RULES TOO_MANY_VOTES TRUNCATED_LINK TWO_AFFINITY_SCOPES TWO_NODE_IGNORED
        TWO_NODE_WITHOUT_FENCING UNCLEAR_CLUSTERS UNKNOWN_CURRENT_HOST UNKNOWN_KIND UNKNOWN_OWNER UNKNOWN_PLATFORM
        UNKNOWN_POOL UNKNOWN_POOL_HOST UNKNOWN_RULE UNKNOWN_SERVICE_VM UNKNOWN_SIZE UNKNOWN_STORAGE_LOCATION
        UNKNOWN_WITNESS_LOCATION UNLISTED_HOST UNLISTED_NODE UNREADABLE_CELL UNREADABLE_DOCUMENT UNREADABLE_FILE
        UNREADABLE_INPUT UNREADABLE_OPTIONS UNREADABLE_WORKBOOK UNREAD_LIST UNSUPPORTED_POST_COPY UNSUPPORTED_PROTECTION
        UNSUPPORTED_STORAGE UNSUPPORTED_WITNESS USAGE_EXCEEDS_MEMORY VCPUS_EXCEED_CORES VM_FITS_NO_HOST VM_MEMORY_LIMIT
        VM_VCPU_LIMIT VOTES_IGNORED ZERO_BANDWIDTH ZERO_DOWNTIME_LIMIT ZERO_OPERATIONS_VALUE }
    headroom::base::explain { DEFAULT Explanation Input }
    headroom::base::form_text { Holder disk_text disks doubt_about_memory names places }
    headroom::base::problem { Code Place Problem Severity }
    headroom::base::sorting { sort_by sort_by_key }
    headroom::base::words { alternatives are capitalised counted list verb vms }
    headroom::blame { Blame Rule }
    headroom::capacity { Effort FailingSet LeftOver Level Placement Restart Restarts Situation Verdict deeper
        failing_set level levels restart rules situation test }
    headroom::capacity::deeper { count_small next put }
    headroom::capacity::restart { LeftOver Restart Restarts restarting_lots test }
    headroom::capacity::rules { Agreement Compared Figure FigureTable Guarantee RULES Rule RuleAnswer RuleOptions Says
        Scene Why compare compare_with hosts_to_lose }
    headroom::capacity::situation { Placement Places Situation into_lots }
    headroom::chart { Drawing FULL Logarithmic Tick at bars cells count_ticks curves drawing frontier hosts levels
        memory_ticks ranges reading runway time_ticks }
    headroom::chart::bars { Bars Span Tone }
    headroom::chart::cells { Cell cells heads }
    headroom::chart::curves { Curves SPEEDS curves }
    headroom::chart::drawing { BAR Drawing GAP LEAST Mark Row Shape Tone legend part path }
    headroom::chart::frontier { Plot frontier }
    headroom::chart::hosts { BarState HostBar HostChart SizeClass hosts units_on }
    headroom::chart::levels { LevelBar Survived empty level levels }
    headroom::chart::ranges { Bar ranges }
    headroom::chart::reading { Direction Place }
    headroom::chart::runway { Room runway }
    headroom::cluster { AfterFailure Apart Ballot Claim Clash Cluster Dimension ExclusionGroup FailureOrder FailureUnit
        Holder Host HostIndex HostSet Kind KindIndex Placement PlanRules Planned PlatformLimit Priority Rooms Rule Size
        SoftAffinity Stands Storage Unit UnitIndex Vm VmIndex Voters VotingUnit probe_vm second_probe_vm sizing }
    headroom::cluster::sizing { HostRoom consumed_memory counts explain_host_room host_capacity host_room
        never_promised_twice restart_demand restart_memory running_memory vm_demand vm_overhead }
    headroom::demand { HostRoom PolicyInForce counted_memory counts explain_host_room explain_vm_demand host_capacity
        host_reserve host_room vm_demand vm_overhead }
    headroom::entry { Choice YES_NO chosen key_of names optional optional_choice optional_text optional_whole places
        required whole words yes yes_no }
    headroom::explain { Explanation Input }
    headroom::format { code document estimate export import limits link logs markup plans report settings sizing text
        wire }
    headroom::format::code { AFFINITY_BROKEN AMBIGUOUS_NUMBER AMBIGUOUS_TABLE ANTI_AFFINITY_BROKEN ASSUMED_CEPH_MEMORY
        ASSUMED_CORES ASSUMED_DEVICE_VOTES ASSUMED_HA ASSUMED_PLATFORM ASSUMED_UNIT BAD_NAME BOOT_SHARE_TOO_LARGE
        BOUND_VM_WITHOUT_HOST CHARACTER_ENCODING CLUSTER_HOST_LIMIT CLUSTER_SAYS CLUSTER_VM_LIMIT
        CONSUMED_MEMORY_IGNORED CONTRADICTING_FIELDS DAMAGED_LINK DISKS_SPECIFIED_TWICE DOUBTFUL_HOST DOUBTFUL_INPUT
        DOUBTFUL_TOTAL DRIVE_LETTER_LIMIT DUPLICATE_NAME DUPLICATE_VM_NAME EMPTY EMPTY_CELL EMPTY_VM_GROUP FOREIGN_JSON
        FOREIGN_SCHEDULER GANETI_FIELD GANETI_FORTHCOMING GANETI_FREE_TOO_LARGE GANETI_LOCAL_DISKS GANETI_NOT_BALANCED
        GANETI_NO_SECONDARY GANETI_OFFLINE GANETI_SAME_NODES GANETI_SEVERAL_GROUPS GANETI_SEVERAL_TAGS GANETI_SOFT_RATIO
        GANETI_UNACCOUNTED GANETI_UNKNOWN_GROUP GANETI_UNKNOWN_NODE HARD_RULE_CONFLICT HA_IS_OFF HOST_CORE_LIMIT
        HOST_LIST_LENGTH HOST_MEMORY_LIMIT HOST_NOT_ALLOWED HOST_OUT_OF_SERVICE HOST_VCPU_LIMIT HOST_VM_LIMIT
        IGNORED_COLUMNS IMPLAUSIBLE_LICENSE_COUNT INCOMPLETE INVALID_CPUS INVALID_DYNAMIC_MEMORY
        INVALID_ESTIMATE_REQUEST INVALID_GROWTH INVALID_HOST_MEMORY INVALID_HOST_NAME INVALID_MTU INVALID_POLICY_VALUE
        INVALID_POOL_NAME INVALID_PROBE_VM INVALID_RULE_NAME INVALID_SERVICE_VALUE INVALID_SIZING_REQUEST
        INVALID_STORAGE_VALUE INVALID_VM_MEMORY INVALID_VM_OVERHEAD LEFT_OUT_ROWS LOCAL_STORAGE LONGER_ROWS LOST_MEANING
        MIGRATION_SHARE_TOO_LARGE MISSING_COLUMN MIXED_CURRENCIES MIXED_RULE_SCOPES MORE_PROBLEMS NETWORK_PORT_LIMIT
        NEWER_DOCUMENT NEWER_LINK NOTHING_CHOSEN NOT_A_LINK NO_ALLOWED_HOST NO_FAULT_DOMAINS NO_HOST NO_REPLICA_HOSTS
        NO_ROWS NO_VMS NO_VOTES OFFLINE_HOSTS OPEN_QUOTE OVERSIZED_LINK OVERSIZED_WORKBOOK PATCHING_TOO_LONG
        PHYSICAL_SERVERS PLAN_TOO_LARGE POOL_TOO_FULL RATIO_TOO_SMALL RESERVE_TOO_LARGE RESULT_NOT_VERIFIED
        RISK_WITHOUT_REASON RULE_NOT_TAKEN RULE_SCOPE_MISSING SEVERAL_CLUSTERS SEVERAL_DOMAINS SEVERAL_IN_NAME
        SIZING_IMPOSSIBLE SOFT_RULE_CONFLICT TARGET_LEAVES_NO_HOST TOO_FEW_SERVICE_NODES TOO_FEW_STORAGE_HOSTS TOO_LARGE
        TOO_MANY_ROWS TOO_MANY_RULES TOO_MANY_VOTES TRUNCATED_LINK TWO_AFFINITY_SCOPES TWO_NODE_IGNORED
        TWO_NODE_WITHOUT_FENCING UNCLEAR_CLUSTERS UNKNOWN_CURRENT_HOST UNKNOWN_KIND UNKNOWN_OWNER UNKNOWN_PLATFORM
        UNKNOWN_POOL UNKNOWN_POOL_HOST UNKNOWN_RULE UNKNOWN_SERVICE_VM UNKNOWN_SIZE UNKNOWN_STORAGE_LOCATION
        UNKNOWN_WITNESS_LOCATION UNLISTED_HOST UNLISTED_NODE UNREADABLE_CELL UNREADABLE_DOCUMENT UNREADABLE_FILE
        UNREADABLE_INPUT UNREADABLE_OPTIONS UNREADABLE_WORKBOOK UNREAD_LIST UNSUPPORTED_POST_COPY UNSUPPORTED_PROTECTION
        UNSUPPORTED_STORAGE UNSUPPORTED_WITNESS USAGE_EXCEEDS_MEMORY VCPUS_EXCEED_CORES VM_FITS_NO_HOST VM_MEMORY_LIMIT
        VM_VCPU_LIMIT VOTES_IGNORED ZERO_BANDWIDTH ZERO_DOWNTIME_LIMIT ZERO_OPERATIONS_VALUE }
    headroom::format::document { FORMAT VERSION decode doubled encode encode_compact from_value names_its_format
        platform serializable to_value }
    headroom::format::document::doubled { doubled_key }
    headroom::format::estimate { EstimateAssumption EstimateHostFailure EstimateLink EstimateLive EstimateQuick
        EstimateReport EstimateRequiredLink EstimateWorkload outline request_from_json to_json to_text }
    headroom::format::export { Exported KINDS commands csv csv_row exported fleet_csv fleet_markdown from_analysis
        markdown moves_between placement_csv plan_file preferences_between restarts_csv unsupported why_none }
    headroom::format::export::commands { Mode Script Step VmMove Way commands ending }
    headroom::format::import { Choice Cluster ClusterKind ClusterOpened Content Controls DecodedText Draft Each File
        Gathered HostsFrom Input Kind Lists Opened Options Preview Progress ReportedSlots Row Sheet Sources Wanted
        add_slot_comparison csv decode_text detect_and_open detect_and_open_each detect_and_open_text each_in each_of
        formats_described ganeti gather gather_telling leaves_rows_out may_be_titles open open_each open_telling
        open_with_progress own_part places_read plans_in preview preview_telling preview_with_progress }
    headroom::format::import::csv { read }
    headroom::format::import::ganeti { looks_like open }
    headroom::format::limits { CELL_BYTES COLUMNS DOCUMENT_BYTES DOCUMENT_TEXT_BYTES HOSTS IMPORT_BYTES LINK_BYTES
        NAME_CHARACTERS PROBLEMS ROWS SHARED_TEXT_BYTES SHEETS SHEETS_BYTES WORKBOOK_BYTES }
    headroom::format::link { anonymized decode encode inventory looks_like_link without_names }
    headroom::format::link::inventory { decode encode is_one }
    headroom::format::logs { migrations }
    headroom::format::markup { advice controls derivations options settings states }
    headroom::format::plans { Kind decode encode }
    headroom::format::report { Advice Amount CheckResult ClusterOfInventory ClusterReport Clusters Decided Effort FORMAT
        FailoverCapacity HostMemory HostsToBuy Impossible InForce Live MemoryResults Migration Moves MovesProof Network
        Number Opened OpenedCluster OpenedClusters Operations Options Outages Part PatchNight Placement Platform Policy
        PriceRow PricedHosts PricedSize Problem ProblemPlace Readiness Reason Report RoundLimit Rules Sections
        ServiceTimes Shortage StallCause Step Storage Summary SummaryCheck TimesAway VERSION Year advice assess
        assessment bands clusters failover_capacity fleet from_analysis migration migration_times moves night of opened
        opened_clusters outage placement problems rules to_json }
    headroom::format::report::advice { Advice Answered CheapestHosts Figures Frontier Growth HostsAtPrice HostsForDomain
        HostsOfClass HostsToBuy Month Point RecommendedAction SmallestHost }
    headroom::format::report::bands { Band Bands Help }
    headroom::format::report::clusters { ClusterOfInventory ClusterReport Clusters FORMAT }
    headroom::format::report::fleet { needs_longer_search row row_of }
    headroom::format::report::migration { Evacuation HostDrain Migration Quick Unplanned VmMigration }
    headroom::format::report::moves { Moves MovesProof Step }
    headroom::format::report::night { Away Concurrency HostTimes HostToDrain NightStep PatchNight Tried WaveOfHosts }
    headroom::format::report::outage { Derivation DerivationInput DetectionTimes DomainLoss HostLoss Outages
        PriorityTimes RestartTime Restarts Year YearByMethod }
    headroom::format::report::placement { Headroom Placement PlatformLimit VmSize }
    headroom::format::report::rules { FigureTable RuleResult Rules }
    headroom::format::settings { ABOUT AS_EACH_IS Chooser DEFAULT FIND Fieldset Form Input NextForm Part Step VMS step }
    headroom::format::sizing { FORMAT Sizing SizingHost SizingOptions SizingResult request serializable to_json }
    headroom::format::text { Item Outline advised from_analysis is_unprintable outline platforms printable problem }
    headroom::format::wire { Answer Arrived Counted Refusal decode encode }
    headroom::migration { Detection Drain Environment GuestFailover HostDrain NetworkInForce NoThroughput Obstacle
        Outage Outcome Point Quick START_UP StaysDown StorageInForce VmInputs VmTimes band boot dirtying disks drain
        drain_times estimate explain goodput help learned migration_times network precopy quick range restart schedule
        stop_rules sweep workload }
    headroom::migration::band { Away Band Bands Case Live Range Unsure drained live matters_most of quick }
    headroom::migration::dirtying { Pattern Writer }
    headroom::migration::disks { DiskCopy VmDisks }
    headroom::migration::drain { Drain live quick }
    headroom::migration::estimate { Estimate EstimateRequest LinkResult RequiredLink Scenario estimate }
    headroom::migration::explain { live quick }
    headroom::migration::goodput { alone efficiency efficiency_of link_speed_for shared through together uncapped }
    headroom::migration::help { Change Way changes ways }
    headroom::migration::learned { Learned Logged group_with learn named total }
    headroom::migration::network { NetworkInForce StorageInForce }
    headroom::migration::precopy { Limit MAX_ROUNDS MOST_ROUNDS Migration Outcome Remedy Rest Round SLOWED_RATE Stall
        StallReason Times outcome remedy rounds }
    headroom::migration::quick { NoThroughput Obstacle Quick }
    headroom::migration::schedule { Doubt HostSchedule Lane Limits MAX_AT_ONCE MOST_AT_ONCE PatchNight Schedule
        ServiceOutage Short Step Stuck Trial Tried Wave Way WhyDown WhyQuick bands drain_each drain_each_with drain_host
        explain no_room_elsewhere patch_night service_outages spare_nodes stuck_without_return survives_one_more
        weakest_moment }
    headroom::migration::schedule::bands { Bands drains emptying matters_most night }
    headroom::migration::stop_rules { KNOWN_RULES KnownRule Under }
    headroom::migration::workload { Profile WorkloadInForce }
    headroom::model { AfterFailure CheckKind ClusterManager Costs Disk DynamicMemoryCount FailoverPolicy FailureOrder
        FailureUnit HostGroup HostState ImportNote MemoryBasis MigrationMethod MigrationNetwork NoteResult Numbering
        Operations PlacementRule Plan Platform PlatformId Pool PortRole Ports Power Priority ProbeVm Protection
        QuorumRule Readiness Resiliency RuleKind Scheduler SearchBudget Service SharedDisk SharedStorage Shed
        StorageKind Takeover Team Transport VmGroup VmMemory VmOverhead Witness WitnessPlace Workload WorkloadProfile
        WritePattern accepted bounds fresh_name member_called member_name platform schedulers_of }
    headroom::model::bounds { MAX_CPUS MAX_HOSTS MAX_HOST_MEMORY MAX_POOLS MAX_SERVICES MAX_VMS MAX_VM_MEMORY MOST_CPUS
        MOST_HOSTS MOST_HOST_MEMORY MOST_POOLS MOST_SERVICES MOST_VMS MOST_VM_MEMORY }
    headroom::model::platform { Arrival Details Each Fact Failover Heartbeats HostReserve Isolation LicensedCores
        LiveFixed MigrationLoop MoveTool OtherKinds OverheadFormula Platform PlatformId Rising RunningVcpus SavedState
        Sizes Steps StopRule Streams Tunnel }
    headroom::outage { Class Detection GuestFailover Habits OperationsInForce Outage Restarted START_UP Timeline
        availability boot explain of_sites range restart service storm tail timeline timelines worst }
    headroom::outage::availability { Method MethodYear NoYear YEAR Year allowed_downtime availability chance nines
        share_beyond year }
    headroom::outage::explain { last unplanned }
    headroom::outage::service { Alternative CALLED ServiceAnswer SiteLoss Times crowded has_rule parted services
        until_noticed until_restarted }
    headroom::outage::storm { Boot NeverStarts Shared Started start }
    headroom::outage::tail { chance chance_beyond share_beyond }
    headroom::outage::timeline { Class Restarted Timeline boot of_sites timelines worst }
    headroom::packing { Assignment Batch Fit Lot Need Order Packing Put Ranks Weights assign assign_units bounds budget
        by_kind exact fitting into_lots pack portfolio prices take }
    headroom::packing::bounds { Reason Shortage nearest_shortage refute }
    headroom::packing::budget { Usage limit remaining separate shared spend trial verdict_limit within }
    headroom::packing::exact { Accept Found search search_for }
    headroom::packing::fitting { Fitted fit }
    headroom::packing::portfolio { Portfolio }
    headroom::packing::prices { Ground PriceProof PricedClass PricedKind Row }
    headroom::placement { Answer Headroom Planned Refutation all_lots assign bounds exact first_refuted fitting headroom
        joined packing plan plan_checked portfolio prices refute_all_placements spare_choices with_groups_in_place }
    headroom::placement::bounds { Reason Shortage nearest_shortage refute }
    headroom::placement::exact { Accept Found search search_for }
    headroom::placement::fitting { Fitted fit }
    headroom::placement::headroom { Headroom headroom }
    headroom::placement::packing { Lot Need Order Packing Put Ranks Rule Weights pack }
    headroom::placement::portfolio { Portfolio }
    headroom::placement::prices { Ground PriceProof PricedClass PricedKind Row }
    headroom::problem { Code Place Problem Severity }
    headroom::proof { Formula Question derivation refutation }
    headroom::quorum { Chance Quorum Voting survivors_needed }
    headroom::ranges { Case End Range Unsure amount }
    headroom::readiness { Check Finding Level Look Seen Severity State readiness speed_for_disks unknown_codes }
    headroom::report { FEW_ROWS HeadroomText Loss PointTable Status VerdictText WITH_PLANNED advice beside blocks
        checks_table compare explain failure fleet headroom hosts input levels migration moves operations pairs
        placement platform point_table predicted probe quorum readiness reason refutation refutation_proof restart_proof
        restarts rules services settings sizing storage summary title utilization verdict words }
    headroom::report::advice { ASKED_APART action_sentences advice all describe describe_all describe_needed
        describe_next describe_runway effect fix_sentence frontier growth hosts judged_moves needed next next_with_parts
        nominal_memory runway topics }
    headroom::report::blocks { AdviceText Block Cell Details Drawing Picture Row Table TextSection }
    headroom::report::compare { compare }
    headroom::report::explain { about failover_capacity more_vms restart_shortage }
    headroom::report::failure { FailureText failure left_over_memory }
    headroom::report::fleet { COLUMN_HEADERS Fleet FleetCluster HEADS }
    headroom::report::hosts { bar kept load short_load takeaway vcpus_per_core }
    headroom::report::input { InputPlace }
    headroom::report::levels { Chip Survived before_any_failure chip down drawing sentence share takeaway tolerated
        worst_set }
    headroom::report::migration { between curves_takeaway drains drains_takeaway drawing emptying estimate find_out
        learned likely outcome picture profile rounded_time slowest takeaway time_cell times typical_workload unsure
        with_range }
    headroom::report::migration::estimate { Assumption assumptions describe }
    headroom::report::migration::find_out { command }
    headroom::report::migration::learned { learned }
    headroom::report::migration::times { times_with_ranges }
    headroom::report::moves { COLUMNS MoveRow MovesText by_way_of moves }
    headroom::report::operations { COLUMNS TOPICS describe_night describe_outage describe_year night operations
        other_may_fail outage rows stops year }
    headroom::report::pairs { MAX_HOSTS MOST_HOSTS Matrix PairLoss }
    headroom::report::placement { Move PlacementRow PlacementText basis moves placement table }
    headroom::report::platform { FactText differences differing facts }
    headroom::report::predicted { BY_RESERVATION PredictedText headroom lines predicted table }
    headroom::report::quorum { sentence }
    headroom::report::readiness { readiness scorecard }
    headroom::report::restarts { RestartRow in_words table }
    headroom::report::rules { COLUMNS METHOD by_failures comparison domains figures headline judgement rules says why
        word }
    headroom::report::services { services }
    headroom::report::settings { SettingText settings }
    headroom::report::sizing { explanation headline one_fewer table title }
    headroom::report::storage { of_pool sentence storage }
    headroom::report::summary { Section proof_of_limit proof_of_none sections summary }
    headroom::report::utilization { Utilization }
    headroom::report::words { amount counted exact_memory hosts list memory named sets unit_name unit_of_kind units_down
        vms vms_of }
    headroom::rules { Agreement Compared Figure FigureTable Guarantee Proof RULES Rule RuleAnswer RuleOptions RuleView
        Says WITHOUT_END Why compare compare_with hosts_to_lose judge judge_about power_off says_about }
    headroom::rules::power_off { most_off most_off_on }
    headroom::scheduler { Effective Evidence Overcommit Prediction PredictionKind Preference Preferences RestartCheck
        RestartState Simulator Stranded effective restart_preferences schedulers_of supports_preferences
        with_preferences }
    headroom::settings { COSTS CostsInForce Effort HasSettings NETWORK NetworkInForce OPERATIONS OperationsInForce
        Origin POLICY PolicyInForce STORAGE Setting StorageInForce choices costs fields growth host label local_disks
        network pool ports priors processors ranges service storage_memory value vm workload }
    headroom::settings::choices { Choice }
    headroom::settings::costs { COSTS CostsInForce host_watts idle_watts outage_hour }
    headroom::settings::fields { Field }
    headroom::settings::growth { GROWTH }
    headroom::settings::host { HOST host_reserve }
    headroom::settings::local_disks { disk_data disk_write_rate replication_seconds }
    headroom::settings::network { NETWORK NetworkInForce USUAL_SPEEDS stream_ends usual_stream }
    headroom::settings::pool { POOL PoolInForce }
    headroom::settings::ports { GuestPorts read text told_link_speed }
    headroom::settings::priors { INPUTS JUST_STARTED Mark PRIORS Prior Unsure memory_in_use_prior prior }
    headroom::settings::processors { Alike alike class has_open_processor of_other_vendor processors serves vendor }
    headroom::settings::ranges { Case DRAWS Range Unsure }
    headroom::settings::service { SERVICE ServiceInForce USUAL_REPLICA can_replicate groups has_stand_ins
        has_supported_disk has_wrong_disk keeps_data knows_clusters replica restarts_from_copy supported_disks }
    headroom::settings::storage_memory { KINDS assumed assumed_for_ceph }
    headroom::settings::value { AsValue Kind NO_YES Value Word }
    headroom::settings::vm { VM }
    headroom::settings::workload { WorkloadInForce memory_in_use }
    headroom::sizing { Design HostModel Limit Minimum Request Resource Sizing SizingOption size size_with_progress }
    headroom::survival { Cause ClusterHealth Effort FailingSet FailureOutcome Fate Footing Ground Health LeftOver Level
        PlacementState PrefixCache QuorumAndStorage Restart Restarts Sets ShedVms Situation Standing Verdict VmOutcome
        deeper failing_set level levels quorum restart situation sizes storage survives test tests }
    headroom::survival::deeper { count count_small next put }
    headroom::survival::quorum { Chance Loss Quorum Remedy Tally Voting survivors_needed unit_sizes }
    headroom::survival::restart { LeftOver Restart Restarts restarting_lots test }
    headroom::survival::situation { PlacementState Places Situation }
    headroom::survival::storage { Data Pool Scheme scheme }
    headroom::survival::storage::scheme { Scheme is_of_two_racks scheme_of }
    headroom::units { BitRate ByteRate CpuRatio Decimal DiskSpace Megahertz Memory Percent QuantityError bare_memory
        count duration exact_memory fixed parse_bit_rate parse_byte_rate parse_count parse_cpu_ratio parse_disk_space
        parse_megahertz parse_memory parse_percent read_decimal seconds shown significant }
    headroom::validate { Checked MOST_CPUS MOST_HOSTS MOST_HOST_MEMORY MOST_VMS MOST_VM_MEMORY NO_HOST check
        host_limit_name most_hosts most_with_storage pool_called supported_hosts }
}
