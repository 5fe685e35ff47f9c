package dsim.algorithms.raft;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.CheckDefinition.Trait;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.Param;
import dsim.algorithm.Quorum;
import dsim.algorithm.Range;
import dsim.algorithm.Sentences;
import dsim.algorithms.election.history.AgreementShare;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.check.Linearizable;
import dsim.check.Operation;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import java.time.Duration;

/// `run: raft`.
@AlgorithmProvider.Names("raft")
public final class Raft implements AlgorithmProvider {

    private static final Aggregate<CurrentLeader> LEADER = new Aggregate<>(CurrentLeader::new);

    @SuppressWarnings("unchecked") // nodes send no other input than a RaftMessage
    private static final Transport<RaftInput> DATAGRAMS =
            (Transport<RaftInput>) (Transport<?>) RecordTransport.datagram(RaftMessage.class);

    public record Config(
            @Param(value = "how long to wait for a leader, random each time", byDefault = "150ms..300ms", min = "1ms")
            Range<Duration> electionTimeout,

            @Param(value = "interval between messages of a leader", byDefault = "50ms", min = "1ms")
            Duration heartbeatEvery,

            @Param(value = "a known bug, as an exercise", byDefault = "none")
            Bug bug) {

        public enum Bug {
            NONE,
            /// A node does not persist for whom it has voted.
            LOST_VOTE,
            /// A leader answers reads from its own state, although it may have been deposed.
            STALE_READ
        }
    }

    public record Command(@Param("the command") String command) {}

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(AlgorithmDefinition.named("raft", Config.class, RaftInput.class, RaftNode::new)
                .summary("a replicated log with an elected leader (Ongaro, Ousterhout 2014)")
                .assumes("what a node persists survives a crash")
                .assumes("a majority of the nodes is up and connected; otherwise there is no leader")
                .quorum(new Quorum<>(
                        "a majority of the nodes is up and connected",
                        (run, connected) -> 2 * connected.size() > run.nodes().size()))
                .revision(2, "a deposed or paused leader does not count as the leader", "has-leader")
                .revision(3, "a fault of the role leader spares deposed leaders")
                .transport(_ -> DATAGRAMS)
                .action(
                        "append",
                        "appends a command to the log",
                        Command.class,
                        entry -> new RaftMessage.Append(entry.command()))
                .action("put", "stores a value and replaces an earlier one", RaftInput.Put.class, put -> put)
                .action("get", "asks for a value", RaftInput.Get.class, get -> get)
                .requests(RaftRequests::new)
                .history(Linearizable.Model.MAP)
                .role("leader", "the leader of the highest term", LEADER)
                .metric(LEADER.metric(
                        "raft.leaderless",
                        MetricDefinition.Unit.SECONDS,
                        "time without a running leader of the highest term, the first election included",
                        CurrentLeader::leaderless))
                .metric(AgreementShare.definition(shared -> new KnownLeaders(shared.groups(Config.class).stream()
                        .flatMap(group -> group.nodes().stream())
                        .toList())))
                .timeout("raft.leaderless", config -> config.electionTimeout().high())
                .check(
                        "has-leader",
                        "the leader of the highest term is running. The check is never vacuous",
                        (_, shared) -> shared.of(LEADER).exists())
                .check(
                        "has-quorum",
                        "a majority of the nodes, including the leader itself, has answered the leader within the longest election timeout."
                                + " The check is never vacuous",
                        (run, shared) -> new LeaderQuorum(run, shared.of(LEADER)))
                .check(
                        "one-leader-per-term",
                        "no two nodes lead in the same term. The check is vacuous if no term had a leader",
                        _ -> RaftChecks.oneLeaderPerTerm(),
                        Trait.INVARIANT)
                .check(
                        "logs-agree",
                        "no two nodes commit different entries at the same index."
                                + " The check is vacuous unless two nodes have committed an entry",
                        run -> RaftChecks.logsAgree(run.nodes()),
                        Trait.INVARIANT)
                .localResult(RaftResult::new)
                .appearances(RaftAppearances::new)
                .narrator(() -> new RemoteLeaders(new Sentences()
                        .on(BecameLeader.class, (node, leader) -> node + " leads term " + leader.term())
                        .on(RaftObservation.Refused.class, (node, _) -> node + " refuses a request: it knows no leader")
                        .on(
                                Operation.Write.class,
                                (node, write) -> node + " begins request " + write.id() + ": put " + write.key() + " = "
                                        + write.value())
                        .on(
                                Operation.Read.class,
                                (node, read) -> node + " begins request " + read.id() + ": get " + read.key())
                        .on(
                                Operation.Done.class,
                                (node, done) -> node + " answers request " + done.id()
                                        + done.value()
                                                .map(value -> ": " + value)
                                                .orElse(""))
                        .on(
                                Committed.class,
                                (node, entry) -> node + " commits entry " + entry.index() + ": " + entry.command())))
                .build());
    }
}
