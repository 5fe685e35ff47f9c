package dsim.reports.chart;

import dsim.reports.wording.LineBreaks;
import java.util.ArrayList;
import java.util.List;

/// Estimates the width of text. Slightly too large, because the font of the reader is unknown.
final class TextWidth {

    private TextWidth() {}

    /// The estimated width, in the unit of the font size.
    ///
    /// @param size the font size
    static double of(String words, double size) {
        double width = 0;
        for (int i = 0; i < words.length(); i++) {
            char c = words.charAt(i);
            if ("ijl.,:;|'! ⁻¹".indexOf(c) >= 0) {
                width += 0.36;
            } else if ("frt()[]{}/-".indexOf(c) >= 0) {
                width += 0.45;
            } else if ("mwMW@%—…".indexOf(c) >= 0 || c > 0x2e80) {
                width += 0.98;
            } else if (Character.isUpperCase(c)) {
                width += 0.76;
            } else {
                width += 0.63;
            }
        }
        return width * size;
    }

    /// The width of the widest of the lines, in the usual font.
    static double widest(List<String> lines) {
        return lines.stream().mapToDouble(line -> of(line, Svg.FONT)).max().orElse(0);
    }

    /// Makes a text fit a width, by replacing its middle with an ellipsis. Names often differ only at their ends.
    static String shortened(String words, double size, double widthMax) {
        String shown = words;
        int[] letters = words.codePoints().toArray();
        for (int kept = letters.length / 2; kept > 0 && of(shown, size) > widthMax; kept--) {
            shown = new String(letters, 0, kept) + "…" + new String(letters, letters.length - kept, kept);
        }
        return shown;
    }

    /// Wraps a text into lines of a maximum width. Longer words are not broken.
    static List<String> wrap(String words, double size, double widthMax) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : LineBreaks.split(words.replaceAll("\\s+", " "))) {
            if (line.length() > 0 && of(line + " " + word, size) > widthMax) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.length() > 0 ? " " : "").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}
