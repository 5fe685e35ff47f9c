package dsim.reports.print;

/// A program in an HTML page, beside the one that draws space-time diagrams.
///
/// @param style its style sheet
/// @param element what it shows at first, and its data
/// @param script its code; empty: there is no program
public record PageProgram(String style, String element, String script) {

    public static final PageProgram NONE = new PageProgram("", "", "");

    /// Source expressions of the content security policy that allow this script, and compiled code in a worker. Calls
    /// between compiled code and its page are generated.
    String scriptSources() {
        return script.isEmpty()
                ? ""
                : " " + SpaceTimePage.sourceOf(script) + " 'unsafe-eval' 'wasm-unsafe-eval'; worker-src blob:";
    }

    String scriptElement() {
        return script.isEmpty() ? "" : "<script>" + script + "</script>\n";
    }
}
