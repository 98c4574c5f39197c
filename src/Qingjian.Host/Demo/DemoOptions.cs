namespace Qingjian.Host.Demo;

/// <summary>The demonstration (section <c>Demo</c>).</summary>
public sealed class DemoOptions
{
    /// <summary>Seeds the demo city into an empty installation and shows its accounts on the sign-in page.</summary>
    public bool Enabled { get; set; }

    /// <summary>File of the invented city.</summary>
    public string City { get; set; } = "demo/city.json";

    /// <summary>The program that simulates the city's loggers and people for the command <c>demo</c>.</summary>
    public string Simulator { get; set; } = "qj-simulator";

    /// <summary>Days of data that the loggers send first.</summary>
    public int HistoryDays { get; set; } = 30;

    /// <summary>Further loggers beside the city's own.</summary>
    public int MoreLoggers { get; set; }
}
