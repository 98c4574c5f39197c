namespace Qingjian.Platform.Files.Containers;

/// <summary>A box of an MP4 or MOV file: its reader (Tape), its name, and where its content begins and ends.</summary>
internal sealed record Box(ChunkedReader Tape, string Name, long Start, long End)
{
    /// <summary>Reads the box that begins at an offset, with the length that it declares; null if no box can begin there.</summary>
    public static Box? ReadAt(ChunkedReader reader, long at, long end)
    {
        if (end - at < 8)
            return null;
        var (size, head) = reader.ReadBigEndian(at, 4) switch
        {
            0 => (end - at, 8),
            1 => (reader.ReadBigEndian(at + 8, 8), 16),
            var declaredSize => (declaredSize, 8),
        };
        return size < head || size > long.MaxValue - at ? null : new Box(reader, reader.ReadTag(at + 4), at + head, at + size);
    }

    /// <param name="skipped">The number of the box's own bytes before its first child.</param>
    public IEnumerable<Box> Children(int skipped = 0)
    {
        for (var box = ReadAt(Tape, Start + skipped, End); box is not null && box.End <= End; box = ReadAt(Tape, box.End, End))
            yield return box;
    }

    public Box? Find(string name) => Children().FirstOrDefault(box => box.Name == name);

    public Box Require(string name) => Find(name) ?? throw UnopenableException.Damaged();

    /// <summary>Whether its times and durations have 64 bits.</summary>
    public bool IsWide => ReadNumber(0, 1) == 1;

    public long ReadNumber(long offset, int bytes = 4) =>
        offset >= 0 && offset + bytes <= End - Start ? Tape.ReadBigEndian(Start + offset, bytes) : throw UnopenableException.Damaged();

    public string ReadText(int skipped) => Tape.ReadText(Math.Min(Start + skipped, End), End);
}
