package dsim.algorithms.gossip.wire;

import com.google.common.collect.ImmutableSet;
import java.util.Optional;

/// The texts of published programs, a table for each family of programs. Every node reads all dialects and answers in
/// the dialect of the request; [MessageTemplates] describes the tables.
public enum Dialect {

    /// The texts of the handout, as most programs have them.
    HANDOUT(ImmutableSet.of(Habit.LISTS_ASKER), Optional.empty(), """
            DeadNode         Dead Node:<ip>:<port>:<time>:<own-ip>
            DeadNode         Dead Node:<ip>:<port>:<rest>
            Connect          New Connect Request From:<ip>:<port>
            Connect          New Connection Request From:<ip>:<port>
            Accept           New Connect Accepted
            Accept           New Connection Accepted
            LivenessRequest  Liveness Request:<time>:<ip>
            LivenessRequest  Liveness Request:<time>:<ip>:<port>
            LivenessReply    Liveness Reply:<time>:<asker>:<ip>
            LivenessReply    Liveness Reply:<rest>
            Register         <ip>:<port>
            PeerList         ,<peers>,
            entry            <ip>:<port>
            separator        ,
            Gossip           <time>:<ip>:<port>:GOSSIP<number>
            Gossip           <time>:<ip>:<port>:<number>
            Gossip           <time>:<ip>:<number>
            Gossip           <time>:<ip>: Message <number> <rest>
            """),

    /// Peers report each new link, and lists contain the number of links.
    DEGREES(ImmutableSet.of(Habit.LISTS_ASKER), Optional.of(HANDOUT), """
            DeadNode         Dead Node:<ip>:<port>:<time>:<own-ip>:<own-port>
            NewLink          INCREMENT:<ip>:<port>
            LinkCounted      Degree incremented to <number>
            Notice           UPDATE:<rest>
            Register         <ip>:<port>:<degree>
            PeerList         <peers>
            entry            <ip>:<port>:<degree>
            separator        ;
            """),

    /// A liveness request is answered over a new connection. Seeds announce each new peer to all others.
    PING(ImmutableSet.of(Habit.LISTS_ASKER, Habit.REPLIES_APART), Optional.of(HANDOUT), """
            NewPeer          (SEED)ADDED NEW NODE TO NETWORK:<own-port>:<ip>:<port>
            Connect          -
            LivenessRequest  (PEER)PING:<ip>:<port>
            LivenessReply    (PEER)PING_REPLY:<ip>:<port>
            PeerList         <peers>
            entry            <ip>:<port>
            separator        \\n
            """),

    /// JSON between peers and seeds; between peers the texts of the handout, on connections that are kept.
    JSON(ImmutableSet.of(Habit.KEEPS_CONNECTIONS), Optional.of(HANDOUT), """
            DeadNode         {"type": "remove_peers", "host": "<ip>", "port": <port>}
            Connect          -
            Register         {"type": "get_peers", "host": "<ip>", "port": <port>}
            PeerList         {"type": "peers", "peers": [<peers>]}
            entry            ["<ip>", <port>]
            separator        ,
            Gossip           <time>:<ip>:<number>
            """),

    /// JSON after its length in four bytes, on connections that are kept. Lists contain degrees, and seeds vote.
    FRAMED_JSON(
            ImmutableSet.of(Habit.LISTS_ASKER, Habit.KEEPS_CONNECTIONS, Habit.SENDS_LENGTHS), Optional.empty(), """
            Register         {"type": "REGISTER_REQUEST", "ip": "<ip>", "port": <port>}
            PeerList         {"type": "REGISTER_RESPONSE", "status": "ok", "peer_list": [<peers>]}
            entry            {"ip": "<ip>", "port": <port>, "degree": <degree>}
            separator        ,
            Connect          {"type": "HELLO", "ip": "<ip>", "port": <port>}
            LivenessRequest  {"type": "PING", "from_ip": "<ip>", "from_port": <port>}
            LivenessReply    {"type": "PONG", "from_ip": "<ip>", "from_port": <port>}
            Gossip           {"type": "GOSSIP", "content": "<content>", "hash": "<hash>", "origin_ip": "<ip>", "origin_port": <port>}
            DeadNode         {"type": "DEAD_REPORT", "dead_ip": "<ip>", "dead_port": <port>, "timestamp": <time>, "reporter": "<own-ip>:<own-port>"}
            Suspicion        {"type": "SUSPECT_REQUEST", "suspect_ip": "<ip>", "suspect_port": <port>, "requester_ip": "<own-ip>", "requester_port": <own-port>}
            Opinion          {"type": "SUSPECT_RESPONSE", "suspect_ip": "<ip>", "suspect_port": <port>, "alive": <alive>, "responder_ip": "<own-ip>", "responder_port": <own-port>}
            ProposedPeer     {"type": "REGISTER_PROPOSAL", "req_id": "<request>", "peer_ip": "<ip>", "peer_port": <port>, "proposer": "<own-ip>:<own-port>"}
            PeerVote         {"type": "REGISTER_VOTE", "req_id": "<request>", "voter": "<own-ip>:<own-port>", "vote": true}
            ProposedDeath    {"type": "DEAD_PROPOSAL", "req_id": "<request>", "dead_ip": "<ip>", "dead_port": <port>, "proposer": "<own-ip>:<own-port>"}
            DeathVote        {"type": "DEAD_VOTE", "req_id": "<request>", "voter": "<own-ip>:<own-port>", "vote": true, "dead_ip": "<ip>", "dead_port": <port>}
            content          <time>:<ip>:<number>
            SeedHello        {"type": "SEED_HELLO", "seed_id": "<ip>:<port>"}
            ConfirmedDeath   {"type": "DEAD_CONFIRMED", "dead_ip": "<ip>", "dead_port": <port>}
            """);

    /// The ways in which programs differ, apart from the wording of their messages.
    public enum Habit {
        /// A seed's list contains the peer that asks for it, as the last entry.
        LISTS_ASKER,
        /// Peers keep their connections; the others use a new one for each message.
        KEEPS_CONNECTIONS,
        /// The length of a message precedes it.
        SENDS_LENGTHS,
        /// Liveness replies have a connection of their own.
        REPLIES_APART
    }

    private final ImmutableSet<Habit> habits;

    @SuppressWarnings("ImmutableEnumChecker") // it does not change after its construction
    private final MessageTemplates texts;

    Dialect(ImmutableSet<Habit> habits, Optional<Dialect> base, String table) {
        this.habits = habits;
        this.texts = new MessageTemplates(base.map(other -> other.texts), table);
    }

    public boolean has(Habit habit) {
        return habits.contains(habit);
    }

    public MessageTemplates texts() {
        return texts;
    }
}
