using Qingjian.Host.Backup;
using Qingjian.Host.Demo;
using Qingjian.Host.Moving;

namespace Qingjian.Host;

/// <summary>Parses the command line: an optional command with its argument, then settings. Without a command the program runs as a server.</summary>
internal static class CommandLine
{
    private const int UsageExitCode = 5;

    /// <summary>Runs the command and returns the program's exit code.</summary>
    public static Task<int> Run(string[] args)
    {
        if (args.Contains("--help") || args.Contains("-h"))
            return PrintHelp();
        if (args is not [var command, .. var rest] || IsSetting(command))
            return Startup.Guard("启动", () => Startup.Serve(args));
        return (command, rest) switch
        {
            ("demo", _) => Startup.Guard("启动", () => LiveDemo.Run(rest)),
            ("backup", [var folder, .. var settings]) when !IsOption(folder) => Startup.Guard("备份", () => MakeBackup.Run(folder, settings)),
            ("restore", [var folder, .. var settings]) when !IsOption(folder) => Startup.Guard("恢复", () => RestoreBackup.Run(folder, settings)),
            ("check", [var folder, .. var settings]) when !IsOption(folder) => Startup.Guard("核验", () => CheckBackup.Run(folder, settings)),
            ("check", _) => Startup.Guard("核验", () => CheckData.Run(rest)),
            ("new-key", [var file]) when !IsOption(file) => Startup.Guard("生成主密钥", () => NewKey.Run(file)),
            ("new-key", _) => Refuse("new-key 后面只写一个文件名，例如：new-key /etc/qingjian/master.key"),
            ("new-backup-key", [var file]) when !IsOption(file) => Startup.Guard("生成备份密钥", () => NewKey.CreateBackupKey(file)),
            ("new-backup-key", _) => Refuse("new-backup-key 后面只写一个文件名，例如：new-backup-key /etc/qingjian/backup.key"),
            ("drill", [var folder, .. var settings]) when !IsOption(folder) => Startup.Guard("演练", () => Drill.Run(folder, settings)),
            ("drill", _) => Startup.Guard("演练", () => Drill.Run(backup: null, rest)),
            ("confirm-restore", _) => Startup.Guard("确认", () => ConfirmRestore.Run(rest)),
            ("can-undo", _) => Startup.Guard("判断", () => CanUndo.Run(rest)),
            ("confirm-date", [var day, .. var settings])
                when DateOnly.TryParseExact(day, "yyyy-M-d", CultureInfo.InvariantCulture, DateTimeStyles.None, out var today) => Startup.Guard(
                "确认日期",
                () => ConfirmDate.Run(today, settings)
            ),
            ("confirm-date", _) => Refuse("confirm-date 后面要写今天的日期，例如：confirm-date 2027-01-05"),
            ("reset-factor", [var userName, .. var settings]) when !IsOption(userName) => Startup.Guard("重置动态码", () =>
                ResetFactor.Run(userName, settings)
            ),
            ("reset-factor", _) => Refuse("reset-factor 后面要写安全管理员的账号，例如：reset-factor anquan"),
            ("move", _) => Startup.Guard("迁移", () => MoveToPostgres.Run(rest, Console.Out)),
            ("backup" or "restore", _) => Refuse($"{command} 后面要写备份目录，例如：{command} /srv/backup/2026-12-23"),
            _ => Refuse($"没有“{command}”这个命令。--help 列出全部命令。"),
        };
    }

    private static bool IsOption(string word) => word.StartsWith("--", StringComparison.Ordinal);

    private static bool IsSetting(string word) => word.StartsWith('-') || word.StartsWith('/') || word.Contains('=', StringComparison.Ordinal);

    private static async Task<int> Refuse(string sentence)
    {
        await Console.Error.WriteLineAsync(sentence);
        return UsageExitCode;
    }

    private static Task<int> PrintHelp()
    {
        Console.WriteLine(
            """
            清鉴 Qingjian

            [settings]                  serves pages and loggers
            demo [settings]             the same with a living demo city, in a data folder of its own
            backup FOLDER [settings]    copies the installation, which may be running, into a new folder; without a backup key it needs --plain
            restore FOLDER [settings]   puts such a copy into an empty data folder, and checks the evidence log; the copy only reads
            confirm-restore [settings]  declares a restored copy the real system, which writes, sends and backs up
            check [settings]            compares files, rows and log with what was signed (exit code 0 whole, 1 not)
            check FOLDER                the same for every byte of a backup
            drill [FOLDER] [settings]   restores the newest backup, or that one, on trial, checks it and takes the time (exit code 0 whole, 1 not)
            new-backup-key FILE         makes the key that encrypts backups, for --Backup:Key
            new-key FILE                makes the master key of a new cluster
            can-undo [settings]         says whether the version before can still open the data (exit code 0) or not (1)
            confirm-date YYYY-MM-DD     says which day it is today, and so ends the hold after a jump of the clock (exit code 1: the clock differs)
            reset-factor USER           removes the second factor of a security administrator, who then sets up a new one
            move --to CONNECTION        carries the data from SQLite to an empty PostgreSQL database: first while the service runs (exit code 2),
                                        then once more with the service stopped (0)

            Settings come from appsettings.json, from QINGJIAN_* variables (two underscores for a colon) and from the command line;
            they win over what was set on the page 系统设置:
              --Urls=http://127.0.0.1:8080        address of the pages; off loopback they are served over TLS
              --Gateway:Port=9212                 TCP port of the HJ 212 gateway
              --Storage:Kind=Embedded|Postgres    embedded SQLite (default) or PostgreSQL
              --Storage:ConnectionString=...      for PostgreSQL
              --Storage:Folder=data               data folder
              --Storage:LawFolder=law             folder of the law files
              --Cluster:Roles=worker,web          one of several programs: gateway, worker, web, public; needs --Storage:MasterKey=FILE
              --Https:Name=HOST                   the name or address that the certificate is for
              --Https:Enabled=true                a further port, 8443, for the network
              --Demo:Enabled=true                 seed and run the demo city
            """
        );
        return Task.FromResult(0);
    }
}
