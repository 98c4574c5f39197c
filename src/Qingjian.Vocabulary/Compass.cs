namespace Qingjian.Vocabulary;

/// <summary>The eight directions as people say them.</summary>
public static class Compass
{
    private static readonly string[] Words = ["北", "东北", "东", "东南", "南", "西南", "西", "西北"];

    /// <summary>The word for a direction in degrees clockwise from north.</summary>
    public static string ToWord(double degrees) => Words[(int)Math.Round((degrees % 360 + 360) % 360 / 45) % 8];

    /// <summary>The degrees of one of the sixteen points as people write it: 西北风, 东北偏北, NNE. Null for other words.</summary>
    public static double? ToDegrees(string word)
    {
        ArgumentNullException.ThrowIfNull(word);
        var quarters = word.Where(sign => sign is not ('风' or '偏')).Select(sign => "北东南西NESW".IndexOf(sign, StringComparison.Ordinal) % 4).ToList();
        var (east, north) = (CountQuarter(1) - CountQuarter(3), CountQuarter(0) - CountQuarter(2));
        return quarters.Count > 3 || quarters.Contains(-1) || (east, north) == (0, 0)
            ? null
            : (Math.Round(double.RadiansToDegrees(Math.Atan2(east, north)) / 22.5) + 16) % 16 * 22.5;

        int CountQuarter(int quarter) => quarters.Count(each => each == quarter);
    }
}
