package dsim.junit;

import com.google.common.base.Strings;

/// A program with a lost update, which needs a library of the test's class path.
public final class Race {

    private int count;

    private Race() {}

    private void work() {
        for (int i = 0; i < 20; i++) {
            count++;
        }
    }

    public static void main(String[] args) throws InterruptedException {
        Race race = new Race();
        Thread other = new Thread(race::work);
        other.start();
        race.work();
        other.join();
        System.out.println(Strings.nullToEmpty(race.count == 40 ? "whole" : "LOST"));
    }
}
