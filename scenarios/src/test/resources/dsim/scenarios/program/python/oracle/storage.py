import glob
import logging
import os
import pathlib
import shelve
import shutil
import sqlite3
import tempfile


def show(call, *args):
    try:
        print(call(*args))
    except OSError as error:
        print(type(error).__name__, error)


here = pathlib.Path(__file__).resolve().parent
os.makedirs("a/b")
(here / "a/b/c.txt").write_text("one\n")
with open("a/b/c.txt", "a+") as file:
    file.writelines(["two\n"])
    file.seek(0)
    print(file.name, file.mode, file.readlines())
shutil.copytree("a", "copy")
shutil.copy("storage.py", "a")
os.replace("a/b/c.txt", "a/d.txt")
print(sorted(glob.glob("**/*.txt", recursive=True)), sorted(path.name for path in here.rglob("*.py")))
print([(top, folders, sorted(files)) for top, folders, files in os.walk("a")], os.path.getsize("a/d.txt"))
show(open, "missing")
show(open, "missing/file", "w")
show(open, "storage.py", "x")
show(open, "a", "w")
show(os.mkdir, "a")
show(os.rmdir, "a")
show(os.rename, "missing", "other")
shutil.rmtree("copy")
with open("storage.py", "r+b") as file:
    file.write(b"IMPORT")
print((here / "storage.py").read_text()[:11], os.path.islink("storage.py"))
os.remove("storage.py")
print((here / "storage.py").exists(), os.path.isdir("copy"))
os.chdir("a")
logging.basicConfig(filename="log")
logging.error("logged")
print(pathlib.Path.cwd() == here / "a", pathlib.Path("../a/log").read_text().strip())
with sqlite3.connect("db") as database:
    database.execute("create table t as select 7")
print(sqlite3.connect("db").execute("select * from t").fetchall(), sorted(os.listdir()))
with tempfile.TemporaryDirectory() as folder, tempfile.NamedTemporaryFile("w+", dir=folder) as file:
    print(os.path.isfile(file.name))
print(os.path.exists(folder))
with shelve.open(str(here / "shelf")) as shelf:
    shelf["term"] = 3
with shelve.open("../shelf") as shelf:
    print(dict(shelf))
