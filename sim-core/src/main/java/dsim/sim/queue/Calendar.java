package dsim.sim.queue;

/// The events after the open day. Near events are in a ring of days, later ones in a ring of years, and those after all
/// years in a heap. A year is as long as the ring of days. Its events are distributed to its days when its first day is
/// opened. So an event is moved at most twice, which takes O(1), or O(log n) if it was in the heap.
final class Calendar implements BucketRing.Consumer {
    private static final int SIZE_MIN = 64;

    private final BucketRing days;
    private final BucketRing years;
    private final EventHeap beyond;
    private final int size;
    private long day;
    private long year;

    /// A calendar without an open day. Its first day contains `nowNanos`.
    ///
    /// @param dayShift a day has 2<sup>dayShift</sup> ns
    /// @param daysBits a year has 2<sup>daysBits</sup> days, and there are as many years; at least 6, and with
    ///     `dayShift` at most [Entry#OFFSET_BITS]
    /// @param size the number of pending events
    Calendar(long nowNanos, int dayShift, int daysBits, int size) {
        this.days = new BucketRing(dayShift, 1 << daysBits, size);
        this.years = new BucketRing(dayShift + daysBits, 1 << daysBits, 0);
        this.beyond = new EventHeap((_, _) -> false); // ties are sorted when their day is opened
        this.size = size;
        this.day = (nowNanos >>> dayShift) - 1;
        this.year = yearOf(day);
    }

    int dayShift() {
        return days.shift();
    }

    /// Whether the calendar suits a number of events.
    boolean fits(int events) {
        return events / 2 <= Math.max(size, SIZE_MIN) && events >= size / 8;
    }

    /// Adds an event. Returns false, and adds nothing, if its day has been opened.
    boolean add(long timeNanos, int slot) {
        long ahead = (timeNanos >>> days.shift()) - day;
        if (ahead <= 0) {
            return false;
        }
        if (ahead <= days.length()) {
            days.add(timeNanos, slot);
        } else {
            addFar(timeNanos, slot);
        }
        return true;
    }

    private void addFar(long timeNanos, int slot) {
        if ((timeNanos >>> years.shift()) - year < years.length()) {
            years.add(timeNanos, slot);
        } else {
            beyond.add(timeNanos, slot);
        }
    }

    /// Opens the next day with an event. There must be one.
    void openDay(Bottom bottom) {
        long next = days.nextAfter(day);
        if (next < 0 || yearOf(next) != year) {
            openYear(next);
            next = days.nextAfter(day);
        }
        day = next;
        days.drain(day, bottom);
    }

    /// Opens the next year with an event.
    ///
    /// @param nextDay the next day in the ring of days with an event, or -1
    private void openYear(long nextDay) {
        long next = years.nextAfter(year);
        if (nextDay >= 0 && (next < 0 || yearOf(nextDay) < next)) {
            next = yearOf(nextDay);
        }
        if (next < 0) {
            next = beyond.firstTime() >>> years.shift();
        }
        year = next;
        day = Math.max(day, year * days.length() - 1);
        while (!beyond.isEmpty() && (beyond.firstTime() >>> years.shift()) - year < years.length()) {
            add(beyond.firstTime(), beyond.firstSlot());
            beyond.removeFirst();
        }
        years.drain(year, this);
    }

    private long yearOf(long someDay) {
        return someDay >> (years.shift() - days.shift());
    }

    @Override
    public void accept(long startNanos, long[] entries, int from, int to) {
        for (int i = from; i < to; i++) {
            add(startNanos + Entry.offset(entries[i]), Entry.slot(entries[i]));
        }
    }

    /// Moves all events to another calendar, which must not have opened their days.
    void moveTo(Calendar other) {
        days.drainAfter(day, other);
        years.drainAfter(year, other);
        beyond.copyTo(other);
    }
}
