package dsim.scenarios.cli.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableListMultimap;
import dsim.reports.table.TableException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassListTest {

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t"})
    void keepsValuesAsTheyAreWritten(String separator) {
        String text = "# a|b=c\nfolder|name|values\r\nkim|Kim|a.b=x {n%5} #1|\"c[0]=[1, 2; 3]\"|\n\nlee\nmax| d=\n";

        assertEquals(
                ImmutableListMultimap.of("kim", "a.b=x {n%5} #1", "kim", "c[0]=[1, 2; 3]", "max", "d="),
                ClassList.parse(text.replace("|", separator)).values());
    }

    @Test
    void findsTheFolderByItsColumn() {
        ClassList list = ClassList.parse("sep=;\nvalues;Folder;mail\na=1;zoe\u0308;z@example.org\n");

        assertEquals(List.of("a=1"), list.of("zo\u00eb"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"student,values\nkim,a=1,2", "kim,a=[1, 2]", "kim a=1", "kim,--set a=1", "kim,\"a=1"})
    void refusesWhatItMightMisread(String row) {
        assertThrows(TableException.class, () -> ClassList.parse(row));
    }
}
