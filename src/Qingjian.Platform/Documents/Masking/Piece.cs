namespace Qingjian.Platform.Documents.Masking;

/// <summary>A piece of a <see cref="PlainText"/> that reveals something about a person.</summary>
/// <param name="Start">Index of the first character.</param>
/// <param name="End">Index after the last character.</param>
/// <param name="Kind">Chinese: 姓名, 手机号 …</param>
/// <param name="Doubt">Chinese, why it may be something else; null when it is certain.</param>
/// <param name="Hidden">Whether it is hidden until a person says otherwise.</param>
/// <param name="MayStay">Whether a reviewer may leave the piece visible, because it was recognised only by its appearance. A doubtful piece may always
/// stay.</param>
internal readonly record struct Piece(int Start, int End, string Kind, string? Doubt = null, bool Hidden = true, bool MayStay = false);
