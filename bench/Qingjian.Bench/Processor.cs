using System.Globalization;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Bench;

/// <summary>Seconds of processor time.</summary>
/// <param name="Own">Of this process.</param>
/// <param name="Servers">Of the servers that it works with.</param>
internal readonly record struct Spent(double Own, double Servers)
{
    public double Sum => Own + Servers;

    public static Spent operator +(Spent one, Spent other) => new(one.Own + other.Own, one.Servers + other.Servers);

    public static Spent operator -(Spent one, Spent other) => one + other * -1;

    public static Spent operator *(Spent one, double times) => new(one.Own * times, one.Servers * times);
}

/// <summary>Reads from Linux what this process and some servers have used. Unlike time by the clock, it says something on a busy machine too.</summary>
/// <param name="servers">Process ids; their children count.</param>
internal sealed class Processor(params int[] servers)
{
    private const double TicksASecond = 100;

    public Spent Now => new(Environment.CpuUsage.TotalTime.TotalSeconds, servers.Sum(Seconds));

    /// <summary>Resident bytes of the servers' first processes.</summary>
    public long ServerBytes => servers.Sum(server => Stat(server)[24]) * Environment.SystemPageSize;

    /// <summary>With the server of a database on this machine; null for none.</summary>
    public static Processor Beside(PostgresServers? database, params int[] more)
    {
        if (database is null)
            return new(more);
        using var session = database.OpenConnection();
        return new([(int)Stat(session.ProcessID)[4], .. more]);
    }

    // Children that have ended are in the sums of their parent. Those of PostgreSQL have one thread, whose time the scheduler knows finer than in ticks.
    private static double Seconds(int server)
    {
        while (true)
            try
            {
                var children = File.ReadAllText($"/proc/{server}/task/{server}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries);
                var ticks = Stat(server)[14..18].Sum();
                return ticks / TicksASecond + children.Sum(child => Number(File.ReadAllText($"/proc/{child}/schedstat").Split(' ')[0]) / 1e9);
            }
            catch (IOException) when (Directory.Exists($"/proc/{server}"))
            {
                // A child ended just now.
            }
    }

    // By their numbers in proc(5).
    private static long[] Stat(int process)
    {
        var stat = File.ReadAllText($"/proc/{process}/stat");
        return [0, 0, 0, 0, .. stat[(stat.LastIndexOf(')') + 4)..].Split(' ').Take(21).Select(Number)];
    }

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
