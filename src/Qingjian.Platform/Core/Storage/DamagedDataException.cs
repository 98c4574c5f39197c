namespace Qingjian.Platform.Core.Storage;

/// <summary>A piece of stored data no longer matches its check sum. The message names it in Chinese, for the system administrator.</summary>
public class DamagedDataException(string what) : IOException(what);
