namespace Qingjian.Platform.Documents.Masking;

/// <summary>A piece of a <see cref="PlainText"/> that tells of a person.</summary>
/// <param name="Start">First sign.</param>
/// <param name="End">After the last.</param>
/// <param name="Kind">Chinese: 姓名, 手机号 …</param>
/// <param name="Doubt">Chinese, why it may be something else; null when it is certain.</param>
/// <param name="Hidden">Whether it is hidden until a person says otherwise.</param>
/// <param name="MayStay">Whether a person may let it stay: what was found by its looks, not by what it is. A doubtful piece always may.</param>
internal readonly record struct Piece(int Start, int End, string Kind, string? Doubt = null, bool Hidden = true, bool MayStay = false);
