"""A spawned child imports the script again, so it does not see what its parent has assigned."""

import multiprocessing

value = "imported"


def show():
    print("child:", value, flush=True)


if __name__ == "__main__":
    value = "assigned"
    child = multiprocessing.get_context("spawn").Process(target=show)
    child.start()
    child.join()
