<script setup lang="ts">
import { computed } from 'vue'
import { numberText, shortText } from '@/ui/format'
import type { MeanPoint } from './series'

/** 计算值: values that the program calculates from shorter periods, listed where the logger sent no value or a different one. */
const props = defineProps<{ points: MeanPoint[], countOf: string, unit: string }>()
const notablePoints = computed(() => props.points.filter(point => point.differs || point.sent === null || !point.valid))
const shownPoints = computed(() => notablePoints.value.slice(0, 24))
const formatValue = (value: number | null | undefined) => (value === null || value === undefined ? '无' : `${numberText(value)} ${props.unit}`)
</script>

<template>
  <div class="gap-above">
    <p v-if="points.length === 0" class="quiet muted gap-below">该时段无更短周期的数据，无法得出计算值。</p>
    <p v-else class="quiet muted gap-below">
      计算值 {{ points.length }}
      个，其中{{ points.filter(point => point.valid).length }}个有效；与上报值不一致{{ points.filter(point => point.differs).length }}个，未上报值{{
        points.filter(point => point.sent === null).length
      }}个。计算值仅供核对，判定以上报值为准。
    </p>
    <table v-if="shownPoints.length" class="ruled unbroken">
      <thead>
        <tr>
          <th scope="col">时间</th>
          <th scope="col">计算值</th>
          <th scope="col">折算</th>
          <th scope="col">{{ countOf }}</th>
          <th scope="col">上报值</th>
          <th scope="col">说明</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="point in shownPoints" :key="point.at">
          <td>{{ shortText(point.at) }}</td>
          <td>{{ formatValue(point.value) }}</td>
          <td>{{ formatValue(point.converted) }}</td>
          <td>{{ point.count }}（须 {{ point.needed }}）</td>
          <td>{{ formatValue(point.sent) }}</td>
          <td>
            {{
              [
                point.differs ? '与上报值不一致' : '',
                point.sent === null ? '未上报' : '',
                point.valid ? '' : '有效数据不足',
                point.madeHours ? `含 ${point.madeHours} 个由分钟值计算的小时` : ''
              ]
                .filter(Boolean)
                .join('；')
            }}
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="notablePoints.length > shownPoints.length" class="quiet muted gap-below">另有 {{ notablePoints.length - shownPoints.length }} 个，缩短时段可查看全部。</p>
  </div>
</template>

<style scoped>
table { width: auto; }
</style>
