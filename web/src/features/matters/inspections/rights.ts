/** The statement that officers read aloud on arrival (办法30 art 23). */
export const rightsText = '我们是生态环境执法人员，这是我们的执法证件，请过目。现依法对你单位进行检查，请予以配合，如实回答询问、提供材料，不得拒绝、阻碍或者隐瞒。你有权进行陈述和申辩；认为执法人员与检查事项有直接利害关系的，有权申请其回避。'
