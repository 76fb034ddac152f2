// The labels of versions and their approval. Part of translations.ts.

import type { Translations } from '../../domain/language.ts';

export const VERSION_LABELS = {
  workingCopy: [
    'Minutes, draft from version {0}',
    'Protokoll, Entwurf nach Version {0}',
    'Procès-verbal, projet issu de la version {0}',
    'Acta, borrador a partir de la versión {0}',
  ],
  basedOn: [
    'Minutes, based on version {0}',
    'Protokoll auf Basis von Version {0}',
    'Procès-verbal, d’après la version {0}',
    'Acta basada en la versión {0}',
  ],
  basedOnApproved: [
    'Minutes, based on approved version {0}',
    'Protokoll auf Basis der genehmigten Version {0}',
    'Procès-verbal, d’après la version approuvée {0}',
    'Acta basada en la versión aprobada {0}',
  ],
  approvedVersion: [
    'Approved minutes, version {0}',
    'Genehmigtes Protokoll, Version {0}',
    'Procès-verbal approuvé, version {0}',
    'Acta aprobada, versión {0}',
  ],
  approvedWorkingCopy: [
    'Approved minutes, draft from version {0}',
    'Genehmigtes Protokoll, Entwurf nach Version {0}',
    'Procès-verbal approuvé, projet issu de la version {0}',
    'Acta aprobada, borrador a partir de la versión {0}',
  ],
  amendedSinceApproval: [
    'Minutes, amended since approved version {0}',
    'Protokoll, geändert seit genehmigter Version {0}',
    'Procès-verbal, modifié depuis l’approbation (v{0})',
    'Acta, modificada desde la versión aprobada {0}',
  ],
  uncheckedVersion: [
    'Minutes, version {0}, changes not checkable',
    'Protokoll, Version {0}, Änderungen nicht prüfbar',
    'Procès-verbal, version {0}, modifications non vérifiables',
    'Acta, versión {0}, cambios no comprobables',
  ],
  fileUnchecked: ['v{0} unchecked', 'v{0} ungeprüft', 'v{0} non vérifiée', 'v{0} sin comprobar'],
  fileApproved: ['v{0} approved', 'v{0} genehmigt', 'v{0} approuvé', 'v{0} aprobada'],
  fileBasedOn: ['based on v{0}', 'auf Basis von v{0}', 'selon v{0}', 'según v{0}'],
  fileWorkingCopy: ['v{0} draft', 'v{0} Entwurf', 'v{0} projet', 'v{0} borrador'],
  approvedInMeeting: [
    'Version {0} was approved at the meeting of {1}.',
    'Version {0} wurde in der Sitzung vom {1} genehmigt.',
    'La version {0} a été approuvée à la réunion du {1}.',
    'La versión {0} se aprobó en la reunión del {1}.',
  ],
  approvedOnDate: [
    'Version {0} was approved on {1}.',
    'Version {0} wurde am {1} genehmigt.',
    'La version {0} a été approuvée le {1}.',
    'La versión {0} se aprobó el {1}.',
  ],
  recordedBy: ['Recorded by {0}.', 'Festgehalten von {0}.', 'Consigné par {0}.', 'Registrado por {0}.'],
  hasAmendments: [
    'This copy has later amendments, which are listed in it.',
    'Diese Fassung enthält spätere Änderungen, die darin aufgeführt sind.',
    'Cet exemplaire comporte des modifications ultérieures, qui y sont listées.',
    'Esta copia tiene modificaciones posteriores, que se enumeran en ella.',
  ],
  minutesApproved: [
    'The minutes of {0} (version {1}) were approved.',
    'Das Protokoll vom {0} (Version {1}) wurde genehmigt.',
    'Le procès-verbal du {0} (version {1}) a été approuvé.',
    'Se aprobó el acta del {0} (versión {1}).',
  ],
  amendments: [
    'Amendments since approval',
    'Änderungen seit der Genehmigung',
    'Modifications depuis l’approbation',
    'Modificaciones desde la aprobación',
  ],
  asApproved: ['As approved', 'Genehmigt', 'Texte approuvé', 'Texto aprobado'],
  asAmended: ['As amended', 'Geändert', 'Texte modifié', 'Texto modificado'],
  otherAmendments: [
    'Formatting, or parts that this copy does not show',
    'Formatierung oder Teile, die diese Fassung nicht zeigt',
    'Mise en forme, ou parties absentes de cet exemplaire',
    'Formato, o partes que esta copia no muestra',
  ],
  versionMarked: [
    'Parts that were marked confidential after this version was published are left out.',
    'Teile, die nach der Veröffentlichung dieser Version als vertraulich markiert wurden, sind ausgelassen.',
    'Les parties marquées confidentielles après la publication de cette version sont omises.',
    'Se omiten las partes marcadas como confidenciales después de publicar esta versión.',
  ],
  versionWithheld: [
    'Some lines that were deleted or changed after this version was published are left out as a precaution. They are shown as […].',
    'Einige Zeilen, die nach der Veröffentlichung dieser Version gelöscht oder geändert wurden, sind vorsorglich ausgelassen. Sie sind als […] dargestellt.',
    'Certaines lignes supprimées ou modifiées après la publication de cette version sont omises par précaution. Elles sont indiquées par […].',
    'Algunas líneas eliminadas o modificadas después de publicar esta versión se omiten por precaución. Aparecen como […].',
  ],
  versionErased: [
    'Text was erased from this version after it was published. It is shown as […].',
    'Aus dieser Version wurde nach der Veröffentlichung Text entfernt. Er ist als […] dargestellt.',
    'Du texte a été effacé de cette version après sa publication. Il est indiqué par […].',
    'Se borró texto de esta versión después de publicarla. Aparece como […].',
  ],
} as const satisfies Record<string, Translations>;
