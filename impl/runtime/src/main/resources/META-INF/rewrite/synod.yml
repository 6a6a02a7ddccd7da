# The OpenRewrite recipe for code that was written against release efa3bef2. See conformance/docs/upgrading.md.
# It replaces qualified names as text, because a typed recipe finds nothing once the old types are off the class path.
type: specs.openrewrite.org/v1beta/recipe
name: dev.synod.Upgrade
displayName: Upgrade to the present names of Synod's types
description: Replaces the names of types that have moved since release efa3bef2.
recipeList:
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.chandylamport\.(Account|Message)\b'
      replace: 'dev.synod.algorithms.time.chandylamport.ChandyLamport.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.chandylamport\.(AccountBuilder|ChandyLamport|ChandyLamportProvider)\b'
      replace: 'dev.synod.algorithms.time.chandylamport.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.changroberts\.(ChangRoberts|ChangRobertsProvider|MemberBuilder)\b'
      replace: 'dev.synod.algorithms.election.changroberts.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.changroberts\.(Member|Message|Status)\b'
      replace: 'dev.synod.algorithms.election.changroberts.ChangRoberts.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.floodset\.(FloodSet|FloodSetProvider|ParticipantBuilder)\b'
      replace: 'dev.synod.algorithms.agreement.floodset.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.floodset\.(Message|Participant)\b'
      replace: 'dev.synod.algorithms.agreement.floodset.FloodSet.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.multipaxos\.(Command|Decision|Message|Replica|Status|Vote)\b'
      replace: 'dev.synod.algorithms.paxos.multipaxos.MultiPaxos.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.multipaxos\.(MultiPaxos|MultiPaxosProvider|ReplicaBuilder)\b'
      replace: 'dev.synod.algorithms.paxos.multipaxos.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.oralmessages\.(General|Message|Order)\b'
      replace: 'dev.synod.algorithms.agreement.oralmessages.OralMessages.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.oralmessages\.(OralMessages|OralMessagesProvider)\b'
      replace: 'dev.synod.algorithms.agreement.oralmessages.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.paxos\.(Acceptance|Member|Message|Phase|Report)\b'
      replace: 'dev.synod.algorithms.paxos.paxos.Paxos.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.paxos\.(MemberBuilder|Paxos|PaxosProvider|Roles)\b'
      replace: 'dev.synod.algorithms.paxos.paxos.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.ricartagrawala\.(Contender|Message)\b'
      replace: 'dev.synod.algorithms.mutex.ricartagrawala.RicartAgrawala.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.ricartagrawala\.(ContenderBuilder|RicartAgrawala|RicartAgrawalaProvider)\b'
      replace: 'dev.synod.algorithms.mutex.ricartagrawala.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.ricartagrawala\.(Mode)\b'
      replace: 'dev.synod.algorithms.mutex.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.synod\.(Message|Priest|Status|Vote)\b'
      replace: 'dev.synod.algorithms.paxos.synod.Synod.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.algorithms\.synod\.(PriestBuilder|Synod|SynodProvider)\b'
      replace: 'dev.synod.algorithms.paxos.synod.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.cluster\.(ClusterPlan|ClusterPlanBuilder|ClusterResult|ClusterRun|ClusterUser|Nemesis|NodeProcess|NodeService|Times)\b'
      replace: 'dev.synod.cluster.processes.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.cluster\.(Durability|LedgerException|RawCommits)\b'
      replace: 'dev.synod.cluster.ledger.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.explore\.(Audit|LastResults)\b'
      replace: 'dev.synod.explore.audit.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.replay\.(Attempt|Coverage|Divergence|KnownDivergences|Operand|ReplayJson|ReplayResult|SourceLocation|VariableDifference|Verdict|Violation)\b'
      replace: 'dev.synod.replay.result.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.replay\.(PropertyChoice|SpecBounds|SpecException|SpecFolders)\b'
      replace: 'dev.synod.replay.source.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.runtime\.(Chance|NetworkKind|Options|SmallModel|Topology)\b'
      replace: 'dev.synod.runtime.system.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.runtime\.(GrowingSet|InvalidMachineException|NodeId|RecordShape|Sets|Stable|StructuralOrder)\b'
      replace: 'dev.synod.runtime.values.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.runtime\.(Transition)\b'
      replace: 'dev.synod.runtime.MachineAction.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.tlc\.(ActionCoverage|CheckResult|Lasso|Location|Progress|ProgressListener|RunDetails|State|Statistics|TlaValue)\b'
      replace: 'dev.synod.tlc.result.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.tlc\.(ClassDataArchive|LoopbackLauncher|ModuleTools|Tlc)\b'
      replace: 'dev.synod.tlc.process.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.tlc\.check\.(ModuleScan)\b'
      replace: 'dev.synod.tlc.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.tlc\.report\.(JsonReport)\b'
      replace: 'dev.synod.tlc.check.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '\bdev\.synod\.trace\.(CausalMerge|GrowingFile|ItfReader|Mapping|TraceReader|TraceSource)\b'
      replace: 'dev.synod.trace.reader.$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  # Wildcard imports of packages whose types have no forwarders.
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.chandylamport\.\*;(\R)'
      replace: 'import dev.synod.algorithms.time.chandylamport.*;$1import dev.synod.algorithms.time.chandylamport.ChandyLamport.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.changroberts\.\*;(\R)'
      replace: 'import dev.synod.algorithms.election.changroberts.*;$1import dev.synod.algorithms.election.changroberts.ChangRoberts.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.floodset\.\*;(\R)'
      replace: 'import dev.synod.algorithms.agreement.floodset.*;$1import dev.synod.algorithms.agreement.floodset.FloodSet.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.multipaxos\.\*;(\R)'
      replace: 'import dev.synod.algorithms.paxos.multipaxos.*;$1import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.oralmessages\.\*;(\R)'
      replace: 'import dev.synod.algorithms.agreement.oralmessages.*;$1import dev.synod.algorithms.agreement.oralmessages.OralMessages.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.paxos\.\*;(\R)'
      replace: 'import dev.synod.algorithms.paxos.paxos.*;$1import dev.synod.algorithms.paxos.paxos.Paxos.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.ricartagrawala\.\*;(\R)'
      replace: 'import dev.synod.algorithms.mutex.Mode;$1import dev.synod.algorithms.mutex.ricartagrawala.*;$1import dev.synod.algorithms.mutex.ricartagrawala.RicartAgrawala.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: 'import dev\.synod\.algorithms\.synod\.\*;(\R)'
      replace: 'import dev.synod.algorithms.paxos.synod.*;$1import dev.synod.algorithms.paxos.synod.Synod.*;$1'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.text.FindAndReplace:
      find: '(?s)\A(?!.*import dev\.synod\.runtime\.values\.\*;)(.*?import dev\.synod\.runtime\.\*;)(\R)'
      replace: '$1$2import dev.synod.runtime.system.*;$2import dev.synod.runtime.values.*;$2'
      regex: true
      caseSensitive: true
      filePattern: '**/*.java'
  - org.openrewrite.RenameFile:
      fileMatcher: '**/META-INF/services/dev.synod.cluster.NodeService'
      fileName: dev.synod.cluster.processes.NodeService
