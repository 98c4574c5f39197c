namespace Qingjian.Platform.Core.Storage;

/// <summary>The database cannot keep what the program promises; the message says why and what to do, in Chinese.</summary>
public sealed class UnfitStoreException(string sentence, Exception? reason = null) : IOException(sentence, reason);
