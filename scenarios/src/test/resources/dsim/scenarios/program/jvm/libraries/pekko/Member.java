import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/** A member of a Pekko cluster that prints its view whenever it changes. Argument: its name. */
public class Member {
    public static void main(String[] a) throws Exception {
        ActorSystem system = ActorSystem.create("c", ConfigFactory.parseString("""
                pekko.actor.provider = cluster
                pekko.remote.artery.canonical { hostname = %s, port = 7355 }
                pekko.cluster.seed-nodes = ["pekko://c@p1:7355"]
                pekko.cluster.downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                pekko.cluster.split-brain-resolver.stable-after = 1s
                """.formatted(a[0])).withFallback(ConfigFactory.load()));
        for (String last = ""; ; Thread.sleep(200)) {
            String view = "members " + Cluster.get(system).state().members().size();
            if (!view.equals(last)) System.out.println(last = view);
        }
    }
}
