/** Hides the passwords in URLs of Redis servers. */

/** Replaces the user and the password in each such URL. */
export function withoutPasswords(text: string): string {
  return text.replace(/(rediss?:\/\/)[^\s/]*@/gi, "$1***@");
}

/** Sets the title of this process without passwords, because every user of a machine can list its processes. */
export function hidePasswords(args: readonly string[]): void {
  const typed = ["interregnum", ...args].join(" ");
  const title = withoutPasswords(typed);
  if (title !== typed) process.title = title;
}
