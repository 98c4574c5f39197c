namespace Qingjian.Platform.Core.Http;

/// <summary>The register from which the page lets the user pick the value of a text field. The name is still what is sent, so a program may send any
/// text.</summary>
public enum Picker
{
    /// <summary>None: it is typed.</summary>
    None,

    /// <summary>One unit: an organisation of the bureau or an outside department.</summary>
    Unit,

    /// <summary>Several units, with 、 between them.</summary>
    Units,

    /// <summary>One police department.</summary>
    Police,

    /// <summary>One procuratorate.</summary>
    Procuratorate,

    /// <summary>One court.</summary>
    Court,

    /// <summary>One people's government.</summary>
    Government,

    /// <summary>One service body (第三方机构).</summary>
    Body,

    /// <summary>One colleague.</summary>
    Colleague,

    /// <summary>Several colleagues, with 、 between them.</summary>
    Colleagues,

    /// <summary>One colleague, or somebody from outside whose name is typed.</summary>
    Person,

    /// <summary>Several colleagues or outsiders, with 、 between them.</summary>
    People,

    /// <summary>One colleague, or several where the field is a list. Unlike all others it sends ids, not names.</summary>
    ColleagueId,
}
