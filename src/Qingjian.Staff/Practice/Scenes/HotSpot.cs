namespace Qingjian.Staff.Practice.Scenes;

internal enum HotSpotKind
{
    [Label("生产工序", Tone.Blue)]
    Process,

    [Label("排放口", Tone.Orange)]
    Outfall,

    [Label("治理设施", Tone.Accent)]
    Facility,

    /// <summary>Not marked on the picture: the player has to find it.</summary>
    [Label("隐藏问题", Tone.Bad)]
    Fault,
}

/// <summary>A position on a picture, as fractions of its width and height from the upper left.</summary>
internal sealed record ScenePoint(string Picture, double X, double Y)
{
    public bool IsOn(IEnumerable<string> pictures) => pictures.Contains(Picture) && X is >= 0 and <= 1 && Y is >= 0 and <= 1;
}

/// <summary>A place with its question.</summary>
/// <param name="At">The centre of the spot.</param>
/// <param name="Width">With <paramref name="Height"/>: the box in which a click finds a hidden fault, in shares of the picture.</param>
/// <param name="Solution">The right option, from 0.</param>
internal sealed record HotSpot(
    ScenePoint At,
    double Width,
    double Height,
    HotSpotKind Kind,
    string Name,
    string Question,
    IReadOnlyList<string> Options,
    int Solution,
    string Explanation
)
{
    public bool Covers(ScenePoint point) => point.Picture == At.Picture && Math.Abs(point.X - At.X) <= Width / 2 && Math.Abs(point.Y - At.Y) <= Height / 2;

    public HotSpot Normalise() =>
        this with
        {
            Name = UserInput.Line(Name),
            Question = UserInput.Line(Question),
            Options = [.. Options.Select(UserInput.Line)],
            Explanation = UserInput.Text(Explanation),
        };

    /// <summary>Why the spot cannot be played, in Chinese; null when it can.</summary>
    public string? CheckPlayable(IEnumerable<string> pictures) =>
        !At.IsOn(pictures) || Width is not (> 0 and <= 1) || Height is not (> 0 and <= 1) ? "不在照片上，请删除后重新点选"
        : Name.Length is 0 or > 30 ? "请填写名称，不超过30个字"
        : Question.Length is 0 or > 200 ? "请填写问题，不超过200个字"
        : Options.Count is < 2 or > 6 || Options.Any(option => option.Length is 0 or > 100) ? "请填写2到6个选项，每个不超过100个字"
        : Options.Distinct().Count() < Options.Count ? "有两个选项相同，请改正"
        : Solution < 0 || Solution >= Options.Count ? "请选择出正确的选项"
        : Explanation.Length > 500 ? "解析不超过500个字"
        : null;
}
