import {
  DataAnalysis, DocumentChecked, Flag, House, List, Monitor, Odometer, OfficeBuilding, Phone, Promotion, Setting, Suitcase, Sunny, User,
} from '@element-plus/icons-vue'
import type { Component } from 'vue'

/** Menu icons by group, and by path for the functions in the first level of the menu. */
export const groupIcons: Record<string, Component> = {
  工作台: House, 污染源: OfficeBuilding, 在线监控: Monitor, 信访举报: Phone, 执法检查: DocumentChecked, 案件办理: Suitcase, 专项工作: Flag,
  环境质量: Sunny, 队伍管理: User, 统计分析: DataAnalysis, 系统管理: Setting, '/inbox': List, '/overview': Odometer, '/submissions': Promotion,
}
