package dsim.algorithms.bitcoin.script;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.crypto.Digests;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A case for each operation, rule and fault of scripts. The results are those that the BIPs and the operations'
/// definitions demand.
class ScriptRulesTest {

    private static final ImmutableSet<ScriptRule> RULES = ImmutableSet.copyOf(ScriptRule.values());
    private static final Splitter WORDS = Splitter.on(' ').omitEmptyStrings();

    record Case(String result, String input, String spent, String witness, String rule) {

        static Case parse(String line) {
            List<String> cells = Splitter.on(';').trimResults().splitToList(line + ";;");
            return new Case(cells.get(0), cells.get(1), cells.get(2), cells.get(3), cells.get(4));
        }

        String resultUnder(Set<ScriptRule> rules) {
            ImmutableList<ByteString> items = WORDS.splitToStream(witness)
                    .map(word -> script(word).bytes())
                    .collect(ImmutableList.toImmutableList());
            TxOut coin = new TxOut(1, script(spent));
            TxIn spending = new TxIn(new OutPoint(Hash256.of("11".repeat(32)), 0), script(input), 5, items);
            Transaction transaction = new Transaction(2, ImmutableList.of(spending), ImmutableList.of(coin), 10);
            return new Spending(transaction, ImmutableList.of(coin), ImmutableSet.copyOf(rules))
                    .faultOf(0, coin)
                    .map(ScriptFault::name)
                    .orElse("OK");
        }
    }

    static List<Case> cases() {
        return new String(RealBlocks.bytes("scripts.txt"), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(Case::parse)
                .toList();
    }

    static List<Case> casesOfRules() {
        return cases().stream().filter(each -> !each.rule().isEmpty()).toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void decideAnInput(Case given) {
        assertEquals(given.result(), given.resultUnder(RULES));
    }

    @ParameterizedTest
    @MethodSource("casesOfRules")
    void applyOnlyWhenInForce(Case given) {
        assertEquals("OK", given.resultUnder(EnumSet.complementOf(EnumSet.of(ScriptRule.valueOf(given.rule())))));
    }

    @Test
    void haveACaseForEachRuleAndFault() {
        assertEquals(
                RULES,
                casesOfRules().stream().map(Case::rule).map(ScriptRule::valueOf).collect(Collectors.toSet()));
        assertEquals(
                EnumSet.allOf(ScriptFault.class),
                cases().stream()
                        .map(Case::result)
                        .filter(result -> !result.equals("OK"))
                        .map(ScriptFault::valueOf)
                        .collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource({
        "1 2 TOALTSTACK 3 FROMALTSTACK, 1 3 2",
        "1 2 3 2DROP, 1",
        "1 2 2DUP, 1 2 1 2",
        "1 2 3 3DUP, 1 2 3 1 2 3",
        "1 2 3 4 2OVER, 1 2 3 4 1 2",
        "1 2 3 4 5 6 2ROT, 3 4 5 6 1 2",
        "1 2 3 4 2SWAP, 3 4 1 2",
        "0 IFDUP 2 IFDUP DEPTH, 0 2 2 3",
        "1 2 DROP DUP, 1 1",
        "1 2 3 NIP OVER, 1 3 1",
        "4 5 6 2 PICK, 4 5 6 4",
        "4 5 6 2 ROLL, 5 6 4",
        "1 2 3 ROT, 2 3 1",
        "1 2 SWAP TUCK SIZE, 1 2 1 1",
        "5 1ADD 5 1SUB 1 NEGATE 1NEGATE ABS, 6 4 1NEGATE 1",
        "0 NOT 5 NOT 0 0NOTEQUAL 5 0NOTEQUAL, 1 0 0 1",
        "7 2 ADD 7 2 SUB 7 2 MIN 7 2 MAX, 9 5 2 7",
        "3 0 BOOLAND 3 4 BOOLAND 3 0 BOOLOR 0 0 BOOLOR, 0 1 1 0",
        "2 2 NUMEQUAL 2 3 NUMEQUAL 2 2 NUMNOTEQUAL 2 3 NUMNOTEQUAL, 1 0 0 1",
        "2 3 LESSTHAN 3 3 LESSTHAN 3 3 LESSTHANOREQUAL 4 3 LESSTHANOREQUAL, 1 0 1 0",
        "4 3 GREATERTHAN 3 3 GREATERTHAN 3 3 GREATERTHANOREQUAL 2 3 GREATERTHANOREQUAL, 1 0 1 0",
        "1 2 4 WITHIN 2 2 4 WITHIN 4 2 4 WITHIN, 0 1 0",
        "1 HASH256 1 SHA256 SHA256 EQUAL 1 HASH160 1 SHA256 RIPEMD160 EQUAL, 1 1",
        "0 SHA1 'da39a3ee5e6b4b0d3255bfef95601890afd80709' EQUAL NOP1 NOP4 NOP10, 1",
    })
    void leaveTheStackOfTheDefinition(String operations, String stack) {
        String comparison =
                String.join(" EQUALVERIFY ", WORDS.splitToList(stack).reversed()) + " EQUALVERIFY DEPTH NOT";

        assertEquals("OK", new Case("OK", operations, comparison, "", "").resultUnder(RULES));
    }

    private static Script script(String words) {
        return Script.ofHex(
                WORDS.splitToStream(words).map(ScriptRulesTest::digits).collect(Collectors.joining()));
    }

    private static String digits(String word) {
        int times = word.indexOf('*');
        if (times >= 0) {
            return digits(word.substring(0, times)).repeat(Integer.parseInt(word.substring(times + 1)));
        } else if (word.startsWith("x")) {
            return word.substring(1);
        } else if (word.startsWith("'")) {
            return push(ByteString.ofHex(word.replace("'", "")));
        }
        return switch (word) {
            case "TRUE_160" -> push(Digests.hash160(script("1").bytes()));
            case "TRUE_256" -> push(Digests.sha256(script("1").bytes()));
            default -> HexFormat.of().toHexDigits(opcode(word));
        };
    }

    private static byte opcode(String name) {
        return (byte) IntStream.range(0, 256)
                .filter(op -> Op.name(op).equals("OP_" + name))
                .findFirst()
                .orElseThrow();
    }

    private static String push(ByteString bytes) {
        return HexFormat.of().formatHex(Scripts.pushOf(bytes).toByteArray());
    }
}
