using System.Xml;

namespace Qingjian.Platform.Files.Sheets;

/// <summary>XML that somebody uploaded: no DTD, and no deeper than an office program writes. The libraries walk a tree by recursion, and a stack that
/// runs over ends the program.</summary>
internal static class PlainXml
{
    /// <summary>Most elements within one another.</summary>
    public const int MaxDepth = 200;

    public static readonly XmlReaderSettings Settings = new() { DtdProcessing = DtdProcessing.Prohibit, CloseInput = true };

    /// <summary>Reads it to its end and closes it.</summary>
    /// <exception cref="XmlException">It is no such XML.</exception>
    public static void Demand(XmlReader xml)
    {
        using (xml)
            while (xml.Read())
                if (xml.Depth > MaxDepth)
                    throw new XmlException("Too deep.");
    }
}
