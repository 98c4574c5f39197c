namespace Qingjian.Platform.Core.Access;

/// <summary>A row with fields that not all its readers may know. Its list and its page pass it through this; such a field is no column of the export.</summary>
public interface IShownByReader<out TRow>
{
    /// <summary>The row as he reads it.</summary>
    TRow ShownTo(Caller reader);
}

internal static class ShownByReader
{
    public static TRow Shown<TRow>(this CallerContext caller, TRow row) => row is IShownByReader<TRow> own ? own.ShownTo(caller.Current) : row;
}
