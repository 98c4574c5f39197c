namespace Qingjian.Platform.Documents.Signing;

/// <summary>The section <c>Signing</c> of the server's configuration. No page changes it, because a module is native code that the server runs.</summary>
internal sealed class SigningOptions
{
    /// <summary>PKCS#11 modules, by the name that the page offers.</summary>
    public Dictionary<string, Device> Devices { get; } = [];

    /// <summary>Inner addresses and networks in which a seal service may be called.</summary>
    public string Networks { get; set; } = "";

    /// <summary>How long a device or service may take for one signature.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);

    internal sealed class Device
    {
        /// <summary>Path of the vendor's library.</summary>
        public string Module { get; set; } = "";

        /// <summary>The vendor's number of the mechanism that signs a digest with SM2, for which PKCS#11 has none.</summary>
        public ulong? Sm2Mechanism { get; set; }
    }
}
