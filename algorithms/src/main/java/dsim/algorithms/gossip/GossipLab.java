package dsim.algorithms.gossip;

import dsim.algorithms.lab.Lab;

/// The lab in which peers register with seeds, spread messages and report dead neighbours.
public final class GossipLab {

    public static final Lab LAB = Lab.named("gossip", "gossip")
            .topic("overlays")
            .metric("overlay.edges")
            .server("live", "gossip-seed")
            .offersPage()
            .input("--nodes", "21", "the number of peers; seed=5 sets the seed servers")
            .input("--messages", "5", "how many messages each peer creates")
            .input("--gossip-every", "2s", "the time between a peer's messages")
            .input("--liveness-every", "20s", "the time between liveness requests")
            .input("--misses", "2", "after how many missed replies a peer is dead")
            .input("--attach", "preferential", "how a new peer chooses its neighbours")
            .experiment("Which of five seed servers remove the dead peer?", "--nodes seed=5")
            .experiment("What happens without the crash?", "--set faults=[]")
            .experiment("How soon is the crash reported if one missed reply is enough?", "--misses 1")
            .experiment("Is a second crash reported too?", "--crash peer5@100s")
            .experiment("How many copies arrive if peers choose their links by another rule?", "--attach preferential")
            .build();

    private GossipLab() {}
}
