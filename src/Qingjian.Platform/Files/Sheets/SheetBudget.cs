namespace Qingjian.Platform.Files.Sheets;

/// <summary>What one file may grow to while it is read, all its sheets together. A few bytes can name the same long text for every cell, or a far column for
/// every row.</summary>
/// <param name="fileBytes">Bytes of the file.</param>
internal sealed class SheetBudget(long fileBytes)
{
    /// <summary>Bytes that no file unpacks beyond, however large it is.</summary>
    public const long MaxUnpacked = 120L << 20;

    // Office programs pack about 10 to 1, and hardly ever 30 to 1.
    private const long BaseAllowance = 8L << 20,
        Ratio = 100;

    private long cells,
        letters;

    public static Refusal Exceeded { get; } =
        Refusal.Of("sheet-too-large", $"文件展开后的内容超过文件本身的{Ratio}倍，或单元格过多。请只将有内容的部分复制到新的工作簿，或分成几个文件上传。");

    /// <summary>Bytes that this file may unpack to, and characters that its cells may hold.</summary>
    public long Most { get; } = Math.Min(MaxUnpacked, BaseAllowance + (Ratio * fileBytes));

    /// <summary>Counts the text of one cell and hands it back.</summary>
    /// <exception cref="SpentException">The text exceeds the file's budget.</exception>
    /// <exception cref="CellTooLongException">The text is too long for one cell.</exception>
    public string CountText(string text) =>
        text.Length > SheetReader.LongestCell ? throw new CellTooLongException()
        : (letters += text.Length) <= Most ? text
        : throw new SpentException();

    /// <summary>Counts cells that are kept, the empty ones between others too.</summary>
    /// <exception cref="SpentException">There are more cells than one full table has.</exception>
    public void CountCells(int count)
    {
        if ((cells += count) > (SheetReader.MaxLines + 1L) * SheetReader.MaxColumns)
            throw new SpentException();
    }

    internal sealed class SpentException : Exception;

    internal sealed class CellTooLongException : Exception;
}
