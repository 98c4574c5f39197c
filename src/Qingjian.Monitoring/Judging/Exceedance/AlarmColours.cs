namespace Qingjian.Monitoring.Judging.Exceedance;

/// <summary>The four colours by which the rules grade an exceedance or an alarm.</summary>
internal static class AlarmColours
{
    /// <summary>Word and tone of a colour; null for any other text.</summary>
    public static ColouredLabel? ToLabel(string? colour) =>
        colour switch
        {
            "red" => new("红色", Tone.Bad),
            "orange" => new("橙色", Tone.Orange),
            "yellow" => new("黄色", Tone.Near),
            "blue" => new("蓝色", Tone.Blue),
            _ => null,
        };
}
