namespace Qingjian.Registry.Contract;

/// <summary>Service bodies that are barred today. A body is matched by every name it has had, with any legal form, and by the names of its branches.</summary>
/// <param name="barred">Names of barred bodies, since when each is barred, and the sentence that refuses it.</param>
/// <param name="unbarred">Names of registered bodies that are not barred. A body with one of these names is never taken for a barred one, however similar the
/// names are.</param>
public sealed class Bars(IEnumerable<(string Name, DateOnly Since, string Refusal)> barred, IEnumerable<string> unbarred)
{
    private readonly ILookup<string, (string Name, DateOnly Since, string Refusal)> byName = barred.ToLookup(one => FirmName.ToParentCoreName(one.Name));
    private readonly HashSet<string> unbarredNames = [.. unbarred.Select(UserInput.NameKey)];

    /// <summary>Why a body cannot be named; null when it can.</summary>
    /// <param name="name">As somebody typed it.</param>
    /// <param name="on">The Beijing day of work that the body has done; null for future work.</param>
    public string? CheckBarred(string name, DateOnly? on = null) =>
        name.Length == 0 || unbarredNames.Contains(UserInput.NameKey(name))
            ? null
            : byName[FirmName.ToParentCoreName(name)].Where(one => on is null || one.Since <= on).Select(one => one.Refusal).FirstOrDefault();
}
