import atexit
import concurrent.futures
import multiprocessing.pool
import os
import queue
import signal
import threading
import time

jobs, results = queue.Queue(1), queue.SimpleQueue()
local, barrier, lock = threading.local(), threading.Barrier(3), threading.RLock()


class Worker(threading.Thread):
    def run(self):
        local.name = self.name
        barrier.wait()
        with lock, lock:
            results.put((jobs.get(), local.name == threading.current_thread().name))
        jobs.task_done()


workers = [Worker() for _ in range(3)]
for worker in workers:
    worker.start()
print(threading.active_count(), [worker.name for worker in workers], hasattr(local, "name"))
for job in range(3):
    jobs.put(job)
jobs.join()
for worker in workers:
    worker.join()
print([results.get() for _ in workers], workers[0].is_alive())

flag = []
threading.Timer(0.05, flag.append, [1]).start()
while not flag:
    pass
print(threading.Event().wait(0.01), threading.Semaphore(0).acquire(timeout=0.01))

pool = concurrent.futures.ThreadPoolExecutor()
print(sorted(done.result() for done in concurrent.futures.as_completed(pool.submit(pow, 2, n) for n in range(5))))

with multiprocessing.pool.ThreadPool(2) as threads, multiprocessing.Lock():
    print(threads.map(abs, [-1, -2]))

reading, writing = os.pipe()
threading.Timer(0.01, os.write, [writing, b"piped"]).start()
print(os.read(reading, 9))


def hog():
    while flag:
        with lock:
            time.sleep(0.001)


threading.Thread(target=hog).start()
with lock:
    flag.clear()

signal.signal(signal.SIGALRM, lambda *_: os.kill(os.getpid(), signal.SIGINT))
try:
    signal.setitimer(signal.ITIMER_REAL, 0.05)
    time.sleep(60)
except KeyboardInterrupt:
    print("interrupted")

atexit.register(print, "at exit")
threading.Thread(target=time.sleep, args=(600,), daemon=True).start()
threading.Thread(target=lambda: (threading.main_thread().join(), print("after main"))).start()
