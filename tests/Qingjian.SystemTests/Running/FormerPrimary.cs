using System.Diagnostics;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.SystemTests.Running;

/// <summary>A primary with the accounts that <c>qingjian-db</c> made and a table of 1,000 rows. A receiver of its log stands for its standbys.</summary>
internal sealed class FormerPrimary : IAsyncDisposable
{
    public const string HousePassword = "house";

    private const string Setup = """
        initdb -D data -U qingjian_admin -A reject -E UTF8 --locale=C.UTF-8 --data-checksums
        postgres --single -D data -c exit_on_error=on postgres <<SQL
        ALTER ROLE qingjian_admin PASSWORD 'admin'
        CREATE ROLE qingjian LOGIN CREATEDB PASSWORD '$2' IN ROLE pg_read_all_stats
        CREATE DATABASE qingjian OWNER qingjian
        CREATE TABLE kept AS SELECT generate_series(1, 1000) AS n
        SQL
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=former -keyout data/server.key -out data/server.crt
        echo 'hostssl all,replication all all scram-sha-256' >data/pg_hba.conf
        printf '%s\n' "synchronous_standby_names = 'ANY 1 (s1, s2, s3)'" 'ssl = on' "unix_socket_directories = ''" >>data/postgresql.conf
        pg_ctl -D data -l log -o "-p $1 -h 127.0.0.1" start
        export PGHOST=127.0.0.1 PGPORT=$1 PGUSER=qingjian_admin PGPASSWORD=admin
        mkdir wal
        PGAPPNAME=s2 pg_receivewal -D wal --synchronous --no-loop &
        psql -d postgres -c 'CREATE TABLE waits_for_the_standby ()'
        """;

    private readonly string folder = Directory.CreateTempSubdirectory("qingjian-former-").FullName;
    private readonly int port = Ports.Free();

    /// <summary>The text of its <c>db.conf</c>.</summary>
    public string Settings => $"SERVERS=127.0.0.1:{port}\nADMIN_PASSWORD=admin\nHOUSE_PASSWORD={HousePassword}\n";

    public async Task Start() => (await RunAsOwner(Setup)).ShouldBe(0, await File.ReadAllTextAsync($"{folder}/output"));

    public async ValueTask DisposeAsync()
    {
        await RunAsOwner("pg_ctl -D data -m immediate stop");
        Directory.Delete(folder, true);
    }

    // PostgreSQL refuses to run as root.
    private async Task<int> RunAsOwner(string script)
    {
        const string launcher = """
            . "$0/scripts/setup.sh"
            PATH=$(postgres_bin):$PATH owner=()
            [ "$(id -u)" -ne 0 ] || { chown postgres "$1"; owner=(setpriv --reuid=postgres --regid=postgres --clear-groups); }
            cd "$1" && HOME=$1 "${owner[@]}" bash -ec "$2" former "${@:3}" >output 2>&1 </dev/null
            """;
        return (await Process.RunAsync("bash", ["-c", launcher, Checkout.Root, folder, script, $"{port}", HousePassword])).ExitCode;
    }
}
