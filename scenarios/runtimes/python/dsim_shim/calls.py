"""The table of all calls by which a program reaches the operating system: simulated, harmless or refused.

It covers what the modules have from C; their other functions are built on that. A name without an entry, as in a later
Python, is refused. Names that this platform or version lacks have no effect.
"""

from __future__ import annotations

import _socket
import importlib
from typing import Any, NamedTuple

from . import files, reports, sockets
from .patching import replace


class Calls(NamedTuple):
    """Each list is a text of names."""

    native_module: str

    simulated: str
    """Another module of the shim replaces them."""

    harmless: str
    """The calls that only compute, read constants, or work on a descriptor of the node's disk."""

    refused: str = ""


TABLE = {
    "os": Calls(
        "posix",
        simulated="""
            DirEntry _exit abort access chdir chmod chown close cpu_count dup dup2 fchmod fchown fork fstat get_blocking
            get_inheritable get_terminal_size getcwd getcwdb getloadavg getlogin getpgid getpgrp getpid getppid
            getpriority getrandom getsid getxattr kill killpg lchmod lchown link listdir listxattr lockf lstat mkdir
            open pathconf pipe pipe2 read readinto readlink readv remove rename replace rmdir scandir sched_getaffinity
            sched_setaffinity sched_yield sendfile set_blocking set_inheritable setpgid setpgrp setpriority setsid stat
            statvfs sync system times truncate uname unlink urandom utime wait wait3 wait4 waitpid write writev""",
        harmless="""
            WCOREDUMP WEXITSTATUS WIFCONTINUED WIFEXITED WIFSIGNALED WIFSTOPPED WSTOPSIG WTERMSIG _clearenv
            _create_environ confstr copy_file_range ctermid device_encoding fdatasync fpathconf fspath fstatvfs fsync
            ftruncate getegid geteuid getgid getgrouplist getgroups getresgid getresuid getuid isatty lseek major
            makedev memfd_create minor nice posix_fadvise posix_fallocate pread preadv putenv pwrite pwritev
            register_at_fork sched_get_priority_max sched_get_priority_min sched_param stat_result statvfs_result
            statx_result strerror sysconf tcgetpgrp terminal_size times_result ttyname umask uname_result unsetenv
            waitid_result waitstatus_to_exitcode""",
        refused="""
            chflags chroot closerange eventfd eventfd_read eventfd_write execv execve fchdir forkpty grantpt initgroups
            lchflags login_tty mkfifo mknod openpty pidfd_open posix_openpt posix_spawn posix_spawnp ptsname removexattr
            sched_getparam sched_getscheduler sched_rr_get_interval sched_setparam sched_setscheduler setegid seteuid
            setgid setgroups setns setregid setresgid setresuid setreuid setuid setxattr splice statx symlink tcsetpgrp
            timerfd_create timerfd_gettime timerfd_gettime_ns timerfd_settime timerfd_settime_ns unlockpt unshare
            waitid""",
    ),
    "_socket": Calls(
        "_socket",
        simulated="""
            SocketType close dup getaddrinfo gethostbyaddr gethostbyname gethostbyname_ex gethostname getnameinfo
            socket socketpair""",
        harmless="""
            CMSG_LEN CMSG_SPACE getdefaulttimeout getprotobyname getservbyname getservbyport htonl htons if_indextoname
            if_nameindex if_nametoindex inet_aton inet_ntoa inet_ntop inet_pton ntohl ntohs setdefaulttimeout""",
        refused="sethostname",
    ),
    "select": Calls("select", simulated="devpoll epoll kqueue poll select", harmless="kevent"),
    "signal": Calls(
        "_signal",
        simulated="""
            alarm getitimer getsignal pause pthread_kill pthread_sigmask raise_signal set_wakeup_fd setitimer
            siginterrupt signal sigpending""",
        harmless="default_int_handler strsignal struct_siginfo valid_signals",
        refused="pidfd_send_signal sigtimedwait sigwait sigwaitinfo",
    ),
    "fcntl": Calls("fcntl", simulated="fcntl flock ioctl lockf", harmless=""),
    "time": Calls(
        "time",
        simulated="""
            asctime clock_gettime clock_gettime_ns clock_settime clock_settime_ns ctime gmtime localtime monotonic
            monotonic_ns perf_counter perf_counter_ns process_time process_time_ns sleep strftime thread_time
            thread_time_ns time time_ns""",
        harmless="clock_getres get_clock_info mktime strptime struct_time tzset",
        refused="pthread_getcpuclockid",
    ),
    "_thread": Calls(
        "_thread",
        simulated="""
            LockType RLock _count _local allocate allocate_lock get_ident get_native_id interrupt_main lock start_new
            start_new_thread""",
        harmless="""
            _ExceptHookArgs _ThreadHandle _excepthook _get_main_thread_ident _get_name _is_main_interpreter
            _make_thread_handle _set_sentinel _shutdown daemon_threads_allowed exit exit_thread set_name stack_size""",
        refused="start_joinable_thread",
    ),
}

unlisted: list[str] = []
"""The calls of this Python that have no entry."""


def _is_call(name: str, value: object) -> bool:
    is_exception = isinstance(value, type) and issubclass(value, BaseException)
    return callable(value) and not is_exception and not name.startswith("__")


def _refuse_the_rest(name: str, calls: Calls) -> None:
    module = importlib.import_module(name)
    allowed, refused = {*calls.simulated.split(), *calls.harmless.split()}, calls.refused.split()
    for call, value in list(vars(importlib.import_module(calls.native_module)).items()):
        if call not in allowed and _is_call(call, value) and hasattr(module, call):
            title = f"{name.replace('_socket', 'socket')}.{call}"
            replace(module, **{call: files.once_mounted(value, reports.refusal(title))})
            if call not in refused:
                unlisted.append(title)


def install() -> None:
    real_socket: Any = _socket.socket
    for method, value in vars(real_socket).items():
        if _is_call(method, value) and not hasattr(sockets.Socket, method):
            replace(sockets.Socket, **{method: reports.refusal("socket.socket." + method)})
    for name, calls in TABLE.items():
        _refuse_the_rest(name, calls)
