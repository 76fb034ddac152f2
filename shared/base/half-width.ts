/** Chinese and Japanese input methods write "ｄ：" for "d:". The result has the same length. */
export function halfWidth(text: string): string {
  return text.replace(/[\u3000\uff01-\uff5e]/g, (char) => char.normalize('NFKC'));
}
