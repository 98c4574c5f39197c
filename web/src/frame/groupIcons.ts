import { DataAnalysis, DocumentChecked, Flag, House, Monitor, OfficeBuilding, Phone, Setting, Suitcase, Sunny, User } from '@element-plus/icons-vue'
import type { Component } from 'vue'
import type { Group } from './catalogue'

export const groupIcons: Record<Group, Component> = {
  我的工作: House, 污染源: OfficeBuilding, 在线监控: Monitor, 信访举报: Phone, 执法检查: DocumentChecked, 案件办理: Suitcase, 专项工作: Flag,
  环境质量: Sunny, 队伍管理: User, 统计分析: DataAnalysis, 系统管理: Setting,
}
