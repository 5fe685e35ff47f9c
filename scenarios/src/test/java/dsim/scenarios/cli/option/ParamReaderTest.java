package dsim.scenarios.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.Param;
import dsim.scenarios.request.editing.ParamOption;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Tree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParamReaderTest {

    public record Config(
            @Param("some sizes") ImmutableList<Integer> sizes,
            @Param("some names") ImmutableList<String> names,
            @Param(value = "one name per line", file = true) ImmutableList<String> listed,

            @Param(value = "one address per line", file = true)
            ImmutableList<Address> seeds,

            @Param(value = "any bytes", file = true) ByteString content,
            @Param(value = "a peer", absent = "none") Optional<Address> peer) {}

    private final Path directory;

    ParamReaderTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private Tree read(String name, String given) {
        ParamOption param = ParamOption.of(Config.class).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return new ParamReader(Shell.in(directory).console(), param).read("--" + name, given);
    }

    private static String text(Tree leaf) {
        return ((Tree.Leaf) leaf).text();
    }

    private List<String> list(String name, String given) {
        return ((Tree.Listing) read(name, given))
                .items().stream().map(ParamReaderTest::text).toList();
    }

    private String file(String content) throws IOException {
        Files.writeString(directory.resolve("list.txt"), content);
        return "list.txt";
    }

    @Test
    void splitsATypedListAtCommasAndKnowsNoComments() {
        assertEquals(List.of("4", "8", "16"), list("sizes", "4, 8,,16,"));
        assertEquals(List.of("a#1", "b"), list("names", "a#1,b"));
    }

    @Test
    void splitsAFileIntoLinesWithoutComments() throws IOException {
        assertEquals(List.of("a, b", "c"), list("listed", file("# names\r\na, b # first\r\n\r\n c\r\n")));
    }

    @Test
    void readsATableOfAddresses() throws IOException {
        assertEquals(
                List.of("127.0.0.1:5001", "127.0.0.1:5002"),
                list("seeds", file("ip,port\n127.0.0.1,5001\n127.0.0.1,5002\n")));
    }

    @Test
    void keepsEachByteOfABinaryFile() throws IOException {
        Files.write(directory.resolve("data"), HexFormat.of().parseHex("efbbbf00ff0d0a23"));

        assertEquals("efbbbf00ff0d0a23", text(read("content", "data")));
    }

    @Test
    void readsAnOptionalAddressOrItsAbsence() {
        assertEquals("127.0.0.1:5001", text(read("peer", "127.0.0.1:5001")));
        assertEquals("none", text(read("peer", "none")));
    }

    @ParameterizedTest
    @CsvSource({
        "sizes, 4..8",
        "sizes, '4,x'",
        "sizes, none",
        "peer, 127.0.0.1:70000",
        "peer, nobody",
        "listed, list.txt",
        "seeds, list.txt"
    })
    void refusesAnInvalidValueOrAFileWithoutValues(String name, String given) throws IOException {
        file("# nothing\n");

        assertThrows(UsageException.class, () -> read(name, given));
    }
}
