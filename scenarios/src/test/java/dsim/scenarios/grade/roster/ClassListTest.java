package dsim.scenarios.grade.roster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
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

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t"})
    void readsValuesBelowAPathAndKeepsOtherCells(String separator) {
        ClassList list =
                ClassList.parse("name|nodes.p.python|height|mail\nkim|a.py --port=1|170\nlee||2812|l@example.org\n"
                        .replace("|", separator));
        ClassList plain = ClassList.parse("folder|height\nkim|170\n".replace("|", separator));

        assertEquals(ImmutableListMultimap.of("kim", "nodes.p.python=a.py --port=1"), list.values());
        assertEquals(ImmutableMap.of("height", "170"), list.cellsOf("kim"));
        assertEquals(ImmutableMap.of("height", "2812", "mail", "l@example.org"), list.cellsOf("lee"));
        assertEquals(ImmutableMap.of("height", "170"), plain.cellsOf("kim"));
    }

    @Test
    void findsTheHeaderBelowATitleAndTakesNoRowWithAValueForOne() {
        assertEquals(
                List.of("stop.at=1s"),
                ClassList.parse("Lab 5,2026\nfolder,stop.at\nkim,1s").of("kim"));
        assertEquals(List.of("a=1"), ClassList.parse("student,a=1").of("student"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "name,mail,folder\nKim Li,k@example.org,kim\nlee,l@example.org,\n",
                "name,mail,folder\nKim Li,k@example.org,kim\nlee,l@example.org\n",
                "Name;Height\nkim;170\nlee;171\n",
                "\"# write PATH=VALUE\",\n\"# ute\",\"a=1\"\nstudent,values\nkim,\nlee,\n"
            })
    void listsEveryStudentAndNobodyElse(String text) {
        assertEquals(List.of("kim", "lee"), ClassList.parse(text).students().asList());
    }

    @Test
    void findsTheFolderByItsColumn() {
        ClassList list = ClassList.parse("sep=;\nvalues;Folder;mail\na=1;zoe\u0308;z@example.org\n");

        assertEquals(List.of("a=1"), list.of("zo\u00eb"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "student,values\nkim,a=1,2",
                "kim,a=[1, 2]",
                "kim a=1",
                "folder,height\nkim,1,291",
                "kim,--set a=1",
                "kim,\"a=1"
            })
    void refusesWhatItMightMisread(String row) {
        assertThrows(TableException.class, () -> ClassList.parse(row));
    }

    @Test
    void refusesRowsOfAStudentOnlyIfTheyConflict() {
        String first = "folder,height,stop.at\nkim,170,1s\n";

        assertThrows(TableException.class, () -> ClassList.parse(first + "kim,171,"));
        assertThrows(TableException.class, () -> ClassList.parse(first + "kim,,2s"));
        assertThrows(TableException.class, () -> ClassList.parse("folder,height,Height\nkim,170,171"));
        assertEquals(
                ImmutableMap.of("height", "170"),
                ClassList.parse(first + "kim,170,\nlee,171,2s").cellsOf("kim"));
    }
}
