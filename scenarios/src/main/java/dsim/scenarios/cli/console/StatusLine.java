package dsim.scenarios.cli.console;

import com.google.common.base.Ascii;
import dsim.reports.print.PlainText;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A line on the terminal that is overwritten as work progresses. Not thread-safe. */
public final class StatusLine implements AutoCloseable {

    private final Console console;
    private final long everyNanos;
    private final long createdAt;
    private long shownAt;
    private int width;

    /**
     * Creates an empty line.
     *
     * @param every the minimum time between two updates
     */
    public StatusLine(Console console, Duration every) {
        this.console = console;
        this.everyNanos = every.toNanos();
        this.createdAt = console.clock().read();
        this.shownAt = createdAt;
    }

    /** Whether the next update is due. */
    public boolean isDue() {
        return console.clock().read() - shownAt > everyNanos;
    }

    /** Restarts the interval until the next update. */
    void postpone() {
        shownAt = console.clock().read();
    }

    /** Replaces the text. */
    public void show(String text) {
        postpone();
        String fitting = Ascii.truncate(text, console.screen().width() - 1, "…"); // a wrapped line cannot be replaced
        print("\r" + PlainText.padded(fitting, width) + "\r"); // a message then replaces it
        width = fitting.length();
    }

    /** Replaces the text, and puts the age of this line before it, so that the line changes while the text does not. */
    void showWithSeconds(String text) {
        show("[" + TimeUnit.NANOSECONDS.toSeconds(console.clock().read() - createdAt) + " s] " + text);
    }

    /** Replaces the text on a terminal; otherwise prints it as a line of its own. */
    public void showOrReport(String text) {
        if (console.isWatched()) {
            show(text);
        } else {
            postpone();
            console.report(text);
        }
    }

    /** Clears the line. */
    @Override
    public void close() {
        if (width > 0) {
            print("\r" + " ".repeat(width) + "\r");
            width = 0;
        }
    }

    private void print(String text) {
        console.err().print(text);
        console.err().flush();
    }
}
