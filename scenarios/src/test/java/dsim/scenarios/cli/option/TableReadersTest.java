package dsim.scenarios.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.chord.input.CsvTable;
import dsim.algorithms.pricefeed.input.QuoteScript;
import dsim.reports.graphfile.AmbiguousEndsException;
import dsim.reports.graphfile.GraphFile;
import dsim.reports.table.NumberColumns;
import dsim.reports.table.NumberSample;
import dsim.reports.table.TableException;
import dsim.scenarios.grade.roster.StudentList;
import dsim.testkit.Sample;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// In the tables of these tests, a tilde is a line break.
class TableReadersTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1234567~2345678",
                "0~1234567~2345678",
                "Student,ID,SIS User ID,Section,Lab (88)~,,,,Manual Posting~    Points"
                        + " Possible,,,,20.00~Ada,70001,1234567,A,1~Bob,70002,2345678,A,2~\"Student, Test\",70003,,A,",
                "First name,Last name,ID number,Last downloaded~Ada,B,1234567,1930348800~Bob,R,2345678,1930348800",
                "Last Name\tFirst Name\tUsername\tStudent ID~B\tAda\tab\t1234567~R\tBob\tbr\t2345678~T\tT"
                        + "\tt_previewuser\t",
                "name,number~Ada,\"1,234,567\"~Bob,\"2,345,678\"",
                "1;1.234.567;Ada~2;2.345.678;Bob",
                "1234567,Ada,3~2345678,Bob,4",
                "Class of 2026~~#,Full name,Student #~1,Ada Byron,1234567~2,Bob Reed,2345678",
                ",phone,Student ID~0,5551234,1234567.0~1,5554321,2345678.0",
                "Ada King Byron 1234567~Bob 2345678",
                "Byron, Ada\t1234567~Reed, Bob\t2345678",
                "name,number~Byron, Ada,1234567~Bob,2345678",
                "1234567, 2345678",
                "Ada (1234567)~Max (2345678)",
                "| name | number |~|---|---|~| Ada | '1234567 |~| Max | 2345678 |",
                "name,number~,-~Ada,1234567~Bob,2345678",
                "Year,2026~name,number~Ada,1234567~Bob,2345678",
            })
    void readsStudents(String text) {
        assertEquals(
                List.of("1234567", "2345678"),
                StudentList.parse(text.replace('~', '\n'), Optional.empty())
                        .seeds()
                        .values()
                        .asList(),
                text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Ada,1234567,5551234~Bob,2345678,5554321",
                "name,number~Ada,1,234,567~Bob,2,345,678",
                "Ada,1,234,567~Bob,2,345,678",
                "1,Ada,s1234567~2,Bob,s2345678",
                "name,number~Ada,1.23457E+11",
                "name,number~Ada,~Bob,2345678",
                "name,number~Ada,1234567~Bob,unknown~Cid,2345678",
                "Ada,12345x7~Bob,2345678~Cid,3456789",
                "1234567~#N/A",
                "name,id,phone~Ada,17,5551234~Bob,18,5552345",
            })
    void refusesDoubtfulStudents(String text) {
        assertThrows(TableException.class, () -> StudentList.parse(text.replace('~', '\n'), Optional.empty()), text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1 5001 # first~localhost,5002",
                "My seeds~~Port;Note;IP~5001;in the lab;127.0.0.1~5002;;localhost",
                ",seed~0,\"127.0.0.1:5001\"~1,localhost : 5002,~2,localhost:5002",
                "Seeds 2026~127.0.0.1:5001~localhost:5002",
                "127.0.0.1:5001, localhost:5002",
                "ip;port~127.0.0.1;5.001~localhost;5.002",
                "Seeds 2026~address~127.0.0.1:5001~localhost:5002",
            })
    void readsAddresses(String text) {
        assertEquals(
                List.of("127.0.0.1:5001", "localhost:5002"),
                AddressList.parse(text.replace('~', '\n')).lines().keySet().asList(),
                text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "price,c1,c2,time~1.1,EUR,USD,0~1350.5,USD,KRW,0.3",
                "base,target,bid,ms~EUR,USD,1.1,0~USD,KRW,1350.5,300",
                "# time_ms,base,quote,price~0,EUR,USD,1.1~300,USD,KRW,1350.5",
                "time,base,quote,price~ms,,,$~0,EUR,USD,1.1~300,USD,KRW,1350.5",
                "Monday~PRICE;Quote;Base;Time (ms);~1,1;USD;EUR;0;~1.350,5;KRW;USD;300;",
                ",time,base,quote,price~0,0.0,EUR,USD,1.1~1,0.30000000000000004,USD,KRW,\"1,350.5\"",
                "0 EUR USD 1,1~0,3  USD KRW 1350,5",
                "time base quote price~1 0 EUR USD 1.1~2 0.3 USD KRW 1350.5",
                "EUR,USD,1.1~300ms,USD,KRW,1350.5",
                "Time;Pair;Rate~0;EUR/USD;1,1~0,3;USD/KRW;1350,5",
            })
    void readsPrices(String text) {
        assertEquals(
                QuoteScript.parse("0,EUR,USD,1.1\n0.3,USD,KRW,1350.5"),
                QuoteScript.parse(QuoteScript.clean(text.replace('~', '\n')).text()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Players,,,,~id,name,team,year,note~~#7,\"Reed, Bob\",Elks,2002,",
                ";id;name;team;year;note;~0;#7;Reed, Bob;Elks;2002;;~;;;;;;",
                "Exported,by,Ada,on Monday~id,name,team,year,note~#7,\"Reed, Bob\",Elks,2002,~Total,,,,",
                "year\tname\tid\tteam\tnote~2002\tReed, Bob\t#7\tElks\t",
            })
    void readsPlayers(String text) {
        assertEquals(
                ImmutableMap.of("#72002", ImmutableMap.of("name", "Reed, Bob", "team", "Elks", "note", "")),
                CsvTable.parse(CsvTable.clean(text.replace('~', '\n')).text()).rows());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0,a,Ada,Owls,2001~1,b,Bob,Elks,2002",
                "id  name  team  year note~0  a  Ada B  Owls  2001  x~1  b  Bob  Elks  2002  y"
            })
    void takesNoPlayerForTheHeader(String text) {
        assertThrows(TableException.class, () -> CsvTable.clean(text.replace('~', '\n')), text);
    }

    /// Fuzzing: `-Dfuzz.texts=N` tries more.
    @Test
    @Tag("proof")
    void readsOrRefusesAnyText() {
        List<String> pieces = Splitter.on('|')
                .splitToList("\n"
                        + "|\n"
                        + "|\n"
                        + "|\r"
                        + "|,|,|,|;|\t|"
                        + " |\"|#|%|.|0|1|234|e999|-|ms|EUR,USD|base,quote,price|time|id|year|degree|count|from,to|{}|su:|a:1|ip,port|#N/A|Total|sum|"
                        + "  |---|[|]|->|\0|\ufffe|\uffff|😀");
        List<Function<String, Object>> readers = List.of(
                text -> new NumberSample(
                                NumberColumns.find(text, Optional.empty(), text.length() % 2 == 0, Optional.empty()),
                                false)
                        .summary(),
                text -> StudentList.parse(text, Optional.empty()),
                text -> CsvTable.parse(CsvTable.clean(text).text()),
                AddressList::parse,
                text -> new GraphFile("file", text, Optional.empty()).read(true),
                text -> new GraphFile("file", text, Optional.empty()).read(false),
                QuoteScript::clean);
        for (int seed = 0; seed < Integer.getInteger("fuzz.texts", Sample.BEFORE_RELEASE.of(2000)); seed++) {
            String text = new SplittableRandom(seed)
                    .ints(seed % 40, 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            for (Function<String, Object> reader : readers) {
                try {
                    assertNotNull(reader.apply(text));
                } catch (RuntimeException e) {
                    assertTrue(
                            e instanceof TableException
                                    || e instanceof AmbiguousEndsException
                                    || e.toString().matches("(?s).*(contains no (quotes|edges)|not supported).*"),
                            "seed " + seed + ": " + Throwables.getStackTraceAsString(e));
                }
            }
        }
    }
}
