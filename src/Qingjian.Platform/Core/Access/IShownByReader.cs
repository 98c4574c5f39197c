namespace Qingjian.Platform.Core.Access;

/// <summary>A row with fields that not all its readers may see. Its list and its page pass the row through this interface; such a field is not a column of the
/// export.</summary>
public interface IShownByReader<out TRow>
{
    /// <summary>The row as the given reader may see it.</summary>
    TRow ShownTo(Caller reader);
}

internal static class ShownByReader
{
    public static TRow ShowToCaller<TRow>(this CallerContext caller, TRow row) => row is IShownByReader<TRow> own ? own.ShownTo(caller.Current) : row;
}
