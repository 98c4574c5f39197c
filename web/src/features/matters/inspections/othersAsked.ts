/** The interviewees other than the site contact. Each signs for their own statement. */
export const othersAsked = ({ interviews, siteContact }: { interviews: readonly { person: string }[], siteContact: string }) =>
  [...new Set(interviews.map(talk => talk.person.trim()))].filter(name => name && name !== siteContact.trim())
