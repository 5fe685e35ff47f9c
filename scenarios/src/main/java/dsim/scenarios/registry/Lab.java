package dsim.scenarios.registry;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;

/** A lab of the manual's page "The labs", with the shipped scenario that simulates it. */
public record Lab(String title, String scenario) {

    /** The labs in the order of that page. */
    public static final ImmutableList<Lab> ALL = ImmutableList.of(
            new Lab("first sockets", "uppercase-datagram-lost"),
            new Lab("GCD client", "gcd-greetings"),
            new Lab("Bully with a GCD", "gcd-birthday-election"),
            new Lab("arbitrage", "arbitrage-bellman-ford"),
            new Lab("Chord", "chord-lab"),
            new Lab("Bitcoin", "bitcoin-lab"),
            new Lab("gossip", "gossip-lab"),
            new Lab("Cristian", "cristian-lab"),
            new Lab("Berkeley", "berkeley-lab"),
            new Lab("Bully and ring", "ring-process-five-starts"),
            new Lab("file distribution", "torrent-server-against-peers"));

    public static ImmutableList<String> scenarios() {
        return ALL.stream().map(Lab::scenario).collect(ImmutableList.toImmutableList());
    }

    /** Whether a guessed name, such as {@code chord} or {@code bully-lab}, consists of words of this lab's title or scenario. */
    boolean isCalled(String name) {
        String words = Ascii.toLowerCase("-" + title.replace(' ', '-') + "-" + scenario + "-");
        return words.contains("-" + Ascii.toLowerCase(name).replaceFirst("-lab$", "") + "-");
    }
}
