import fcntl
import os
import sqlite3
import threading
import time

reader = open("changes.py")
reader.read()
os.fchmod(reader.fileno(), 0o600)
with open("changes.py", "a") as writer:
    writer.write("# appended\n")
print(repr(reader.read()), oct(os.stat("changes.py").st_mode), os.stat("changes.py").st_nlink)

with open("new", "w") as log:
    opened_at = os.path.getmtime("new")
    time.sleep(0.1)
    log.write("later")
os.replace("new", "log")
print(os.path.getmtime("log") > opened_at + 0.05, os.path.getmtime(".") > opened_at + 0.05)
os.utime("log", (5, 7))
print(os.path.getmtime("log"))

with open("log") as first, open("log") as second:
    fcntl.flock(first, fcntl.LOCK_EX)
    try:
        fcntl.flock(second, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError as error:
        print(error)
    threading.Timer(0.05, fcntl.flock, [first, fcntl.LOCK_UN]).start()
    print(fcntl.flock(second, fcntl.LOCK_EX))

holder = sqlite3.Connection("one.db", isolation_level=None, check_same_thread=False)
holder.executescript("pragma journal_mode=wal; create table t(x); begin immediate")
waiter = sqlite3.connect("file:one.db", timeout=30, uri=True, isolation_level=None)
threading.Timer(0.05, holder.execute, ["commit"]).start()
waiter.execute("insert into t values (1)")
waiter.executescript("vacuum into 'two.db'; attach 'two.db' as two")
print(waiter.execute("select count(*), abs(strftime('%s') - ?) < 60 from two.t", [time.time()]).fetchall())
print(os.path.exists("two.db"))
