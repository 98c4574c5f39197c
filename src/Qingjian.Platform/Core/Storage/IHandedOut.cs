namespace Qingjian.Platform.Core.Storage;

/// <summary>A row that the bureau hands to another authority. A post of such an authority finds it only once it is addressed to its role and area.</summary>
public interface IHandedOut : IDivisionScoped
{
    /// <summary>Names of the roles that got it, as <see cref="NameList.Of"/> writes them; empty until then.</summary>
    string Recipients { get; }

    /// <summary>Six-digit code of the area whose authorities got it; empty until then.</summary>
    string AddressedTo { get; }
}
