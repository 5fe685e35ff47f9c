package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ObjectArrays;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// An edge table with further columns gives the fit of its two columns of nodes, or is refused with an option that
/// does.
class EdgeColumnsTest {
    private static final int NODES = 300;

    @TempDir
    private Path directory;

    /// In the layout of a row, U and V are the ends, N is its number, T a time that repeats, W a weight, R a rating,
    /// and K a key.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id,edge1_id,edge2_id,node1_id,node2_id,capacity | N,K,K,U,V,K | node1_id,node2_id",
                "channel,left,right,capacity | cN,pU,pV,K | left,right",
                "round;sender;receiver | W;U;V | sender,receiver",
                "caller,time,callee | U,T,V | caller,callee",
                "time,amount,payer,payee | T,W,U,V | payer,payee",
                "id,parent,child | N,U,V | parent,child",
                "t,peer,neighbour | W,U,V | peer,neighbour",
                "t,peer,neighbour | W,-U,-V | peer,neighbour",
                "Round,Team 1,Team 2 | W,pU,pV | Team 1,Team 2",
                "nr,a,b | N,U,V | a,b",
                "fee1,fee2,node1_id,node2_id | W,W,U,V | node1_id,node2_id",
                "id,parent_id,sender,receiver | N,W,pU,pV | sender,receiver",
                "round,left,right | W,U,V | left,right",
                "node1_id,node1_name,node2_id,node2_name | U,pU,V,pV | node1_id,node2_id",
                "'' | T U V | 2,3",
                "'' | N,U,V,W | 2,3",
            })
    @Tag("proof")
    void findsTheColumnsOfTheNodes(String header, String layout, String ends) throws IOException {
        double alpha = fit(measure("", "U V")).get("alpha").asDouble();

        Shell.Said said = measure(header, layout);

        assertEquals(alpha, fit(said).get("alpha").asDouble());
        said.assertSays(ExitCode.OK, ends.replace(",", " and "));

        JsonNode named = fit(measure(header, layout, "--column", ends));
        assertEquals(NODES, named.get("n").asInt());
        assertEquals(alpha, named.get("alpha").asDouble());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | U V W",
                "'' | U V W T",
                "'' | U,V,N",
                "'' | U V 0\tT",
                "'' | pU pV\tT",
                "'' | U\tV R",
                "'' | T\tU V",
                "'' | U 7\tV 7",
                "'' | U,V,W,W",
                "left,right,first_seen,last_seen | U,V,T,T",
                "node1_id,node2_id,edge1_id,edge2_id | U,V,K,K",
                "user,friend,source | U,V,web",
                "user,friend,user_name | U,V,pU",
                "gene1,gene2,a,b | U,V,W,W",
                "id1,id2,user1_name,user2_name | U,V,pU,pV",
                "Id,Source,Target,Weight | N,U,V,W",
            })
    @Tag("proof")
    void readsEndsThatHaveNoRival(String header, String layout) throws IOException {
        assertEquals(
                fit(measure("", "U V")).get("alpha"),
                fit(measure(header, layout)).get("alpha"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | N V | ' W' | true",
                "id,boss,weight | N,V | ,W | false",
                "client,server,src_port,dst_port | cU,sV | ,K,80 | true",
                "row,col,value | N,V | ,W | false",
                "author,forum,id,parent_id | aU,fW | ,N,V | true",
                "id,parent_id,age | N,W | ,U | false",
                "id,parent,age | N,V | ,W | false",
                "node,neighbour,sent,received | N,V | ,U,U | false",
                "employee,boss,weight | N,V | ,W | false",
                "new,old,start,end | N,V | ,T,T | false",
                "'' | U 900V | ' W' | true",
                "author,paper,cites,reads | aU,pV | ,W,W | true",
                "step,next,a,b | U,V | ,W,W | false",
                "client,server,sent,received | cN,sV | ,W,W | false",
                "u,v,w | U,V | ,R | false",
                "peer,neighbour,latency | pU,pV | ,W | false",
                "user,item,rating,time | U,iV | ,R,T | false",
                "a,b,weight | U,V | ,W | false",
                "gene1,gene2,score | U,V | ,0.W | false",
                "source,target,cost | U,V | ,W | false",
                "'' | U V | ' W' | false",
                "'' | U V | ' W T' | false",
                "actor,film,start,end | aU,pV | ,T,T | false",
            })
    @Tag("proof")
    void readsTreesAndBipartiteAndWeightedGraphs(String header, String ends, String attributes, boolean warns)
            throws IOException {
        Shell.Said said = measure(header, ends + attributes);

        assertEquals(fit(measure("", ends)).get("alpha"), fit(said).get("alpha"));
        assertEquals(warns, said.out().contains("--column"), said.out());
        assertEquals(warns, said.err().contains("--column"), said.err());
    }

    @Test
    void skipsTheIndexOfABipartiteTable() throws IOException {
        assertEquals(
                fit(measure("", "uU,iV")).get("alpha"),
                fit(measure("index,user,item", "N,uU,iV")).get("alpha"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"left", "left,left", "left,up", "1,2,3", "0,1"})
    void refusesAnythingButTwoColumns(String ends) throws IOException {
        measure("left,right,weight", "U,V,W", "--column", ends).assertSays(ExitCode.USAGE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id,parent_id,sender,receiver | N,V,pU,pW | sender,receiver",
                "id,left,right | N,U,900V | left,right",
                "round,player,score | N,V,W | round,player",
                "round,sender | W,U | round,sender",
                "key,user,item | eN,uU,iV | user,item",
                "round,sender,receiver | W,U, | round,sender",
                "round,sender,receiver | W,U | round,sender"
            })
    void refusesATableWithTwoPossibleGraphs(String header, String layout, String ends) throws IOException {
        measure(header, layout).assertSays(ExitCode.USAGE, "--column " + ends);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"round,sender,receiver | W,pU,pV", "round,node,peer | W,U,V", "'' | pU,W,pV", "'' | U V 0\tT"})
    void takesNoColumnOfAnEdgeTableForMeasurements(String header, String layout) throws IOException {
        write(header, layout);

        Shell.in(directory).run("measure", "powerlaw", "table.csv").assertSays(ExitCode.USAGE, "--edges");
    }

    private static JsonNode fit(Shell.Said said) {
        said.assertSays(ExitCode.OK);
        return new ObjectMapper().readTree(said.out());
    }

    private void write(String header, String layout) throws IOException {
        Random random = new Random(5);
        List<Integer> ends = new ArrayList<>(List.of(0));
        List<String> rows = new ArrayList<>(List.of(header));
        for (int row = 2; row < 2 * NODES; row++) {
            int old = ends.get(random.nextInt(ends.size()));
            ends.addAll(List.of(row / 2, old));
            rows.add(layout.replace("U", "" + row / 2)
                    .replace("V", "" + old)
                    .replace("N", "" + row)
                    .replace("T", "" + (1_700_000_000 + row / 3))
                    .replace("W", "" + random.nextInt(50))
                    .replace("R", "" + row % 5)
                    .replace("K", "" + 2 * row));
        }
        Files.write(directory.resolve("table.csv"), rows);
    }

    private Shell.Said measure(String header, String layout, String... options) throws IOException {
        write(header, layout);
        String[] command = {"measure", "powerlaw", "table.csv", "--edges", "--bootstrap", "0", "--json"};
        return Shell.in(directory).run(ObjectArrays.concat(command, options, String.class));
    }
}
