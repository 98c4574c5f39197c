namespace Qingjian.Platform.Documents.Ofd;

/// <summary>Collects the glyphs of a document into fonts. A character that has two forms in one font begins a second font.</summary>
/// <param name="tag">The suffix of each font name, so that a reader does not confuse the font with one of another open document.</param>
internal sealed class EmbeddedFonts(string tag)
{
    // The character map of a font has room for a little more.
    private const int MaxGlyphs = 8000;

    private readonly List<(string Source, string Name, SortedDictionary<int, Glyph> Glyphs)> fonts = [];

    public IEnumerable<(string Name, byte[] File)> Files => fonts.Select(font => (font.Name, TrueTypeFile.Build(font.Name, font.Glyphs)));

    /// <summary>The name of the font that now has this letter.</summary>
    public string Add(PageLetter letter)
    {
        var (code, glyph) = (char.ConvertToUtf32(letter.Text, 0), letter.Glyph);
        foreach (var (source, name, glyphs) in fonts)
            if (
                source == glyph.Font
                && (glyphs.TryGetValue(code, out var existing) ? existing == glyph : glyphs.Count < MaxGlyphs && glyphs.TryAdd(code, glyph))
            )
                return name;
        // Windows allows a name 31 characters.
        var family = string.Concat(glyph.Font.Where(char.IsAsciiLetter).DefaultIfEmpty('F').Take(20));
        fonts.Add((glyph.Font, $"{family}-{fonts.Count}{tag}", new() { [code] = glyph }));
        return fonts[^1].Name;
    }
}
